/**
 * The questions of exam version 1 for lab 09 (merge and quarantine): balances on both sides of a fork, and faulty nodes
 * on which the first entry to arrive wins.
 */
import type { Payment, Split, Trace } from '#given/lab-09-merge-quarantine';
import { explainCheck } from '#labs/lab-09-merge-quarantine/checks/explain.ts';
import { smallest } from '#labs/lab-09-merge-quarantine/checks/histories.ts';
import { traceCheck } from '#labs/lab-09-merge-quarantine/checks/trace.ts';
import {
  chip,
  schedulePart,
  signed,
  table,
  timeline,
  withCapitals,
  type LabTemplates,
  type Template,
  type ValueOf,
} from '../template.ts';

const PEOPLE = ['mallory', 'ben', 'cleo'];
/** The lab names the two nodes after their owners. */
const OWNERS = ['ben', 'cleo'];
const MOMENTS = ['node 1, before', 'node 2, before', 'both, afterwards'];

const paymentText = ({ id, author, to, hours }: Payment): string =>
  `${id.toUpperCase()}: ${author} pays ${to} ${hours}`;

const trace: Template<readonly Payment[], ValueOf<Trace>> = {
  check: traceCheck,
  // No entry may have the letter X or Y, because these stand for people in the question's text.
  suits: (payments) => payments.every(({ id }) => !'xy'.includes(id)),
  pose(payments, { onBen, onCleo, together }) {
    const views = [
      ...OWNERS.map((owner) => payments.filter(({ on }) => on.includes(owner))),
      payments,
    ];
    return {
      title: 'Balances across a fork',
      minutes: 7,
      paragraphs: [
        'mallory, ben and cleo each begin with a balance of 0, and there is no lower limit. If the entry “X pays Y n” counts, it subtracts n from the balance of X, and adds n to the balance of Y.',
        'An entry names the previous entry of its payer, if there is one. Two entries of one payer that name the same previous entry are a *fork*. If a node stores both, it counts only the one whose letter is earlier in the alphabet. It then also ignores each entry that names *either* of the two as its previous entry. A node counts all its other entries.',
        'The last column shows which of two nodes stores an entry. Then they exchange entries, and both store all six.',
      ],
      figure: table(
        ['entry', 'previous', 'on node'],
        payments.map((payment) => [
          paymentText(payment),
          payment.previous?.toUpperCase() ?? 'none',
          payment.on.map((owner) => OWNERS.indexOf(owner) + 1).join(' and '),
        ]),
      ),
      parts: [
        {
          ask: 'Give the balances that the nodes compute before the exchange, and afterwards.',
          points: 6,
          columns: PEOPLE,
          rows: MOMENTS,
          answer: [onBen, onCleo, together].map((balances) =>
            PEOPLE.map((name) => signed(balances[name]!)),
          ),
          marking:
            '½ point for each correct box of the first two rows, and 1 point for each of the last row.',
        },
      ],
      run: timeline(
        'Which entries count. A gap means that the node lacks the entry.',
        MOMENTS,
        payments.map((payment) => ({
          text: paymentText(payment),
          states: views.map((stored) => {
            if (!stored.includes(payment)) return null;
            const counts = smallest(stored.map((each) => ({ ...each, parents: [] }))).has(
              payment.id,
            );
            return chip(
              `${payment.id.toUpperCase()} ${counts ? 'counts' : 'does not count'}`,
              !counts,
            );
          }),
        })),
      ),
    };
  },
};

const NODES = ['ann', 'ben', 'cleo'];

const fault: Template<Split, readonly string[]> = {
  check: explainCheck,
  // The other inputs are not used, because their answers are one step shorter.
  suits: ({ second, apart }) => second === apart,
  pose(asked, answer) {
    const { node, entry, second } = asked;
    const [own, rival] = entry === 'a' ? ['A', 'B'] : ['B', 'A'];
    const steps = answer.map(withCapitals);
    return {
      title: 'The first to arrive wins',
      minutes: 6,
      paragraphs: [
        'A cheater has signed two conflicting entries, A and B, of which only one may count. The nodes ann, ben and cleo begin without entries, and get them only by the steps of the table. A node keeps every entry that it gets.',
        'All nodes have *a fault*: each counts the entry that it got first.',
        `The cheater gives one entry to ${node}, one to ${second}, and nothing more. ${node} and ${second} never meet.`,
      ],
      figure: table(
        ['step', 'what it does'],
        [
          ['*give E X*', 'The cheater gives the entry E to the node X.'],
          [
            '*meet X Y*',
            'Each of the two nodes gets the entries that it lacks and the other has, in the order in which the other got them.',
          ],
        ],
      ),
      parts: [
        schedulePart({
          goal: `after which *all nodes have both entries, ${node} counts ${own}, and both others count ${rival}.*`,
          steps,
          schedules: [0, 1, 2].map((place) => steps.slice(1).toSpliced(place, 0, steps[0]!)),
          half: 'it obeys the rules and all nodes count as asked, but one lacks an entry',
        }),
        {
          ask: 'Somebody proposes a repair: each node counts the entry that it got last. Which entry does each node then count after your steps? Why does the repair work, or why not?',
          points: 2,
          answer: [
            [
              `${node} counts ${rival}, and both others count ${own}. It fails, because the choice still depends on the order of arrival, which differs between nodes.`,
            ],
          ],
          marking:
            '1 point for entries that fit the student’s steps, and 1 point for the reason, in any words.',
        },
      ],
      run: timeline(
        'The entries of each node, in the order of arrival. The first one counts.',
        NODES,
        explainCheck.describe!(asked, answer).map(({ text }, place) => ({
          time: `${place + 1}`,
          text: steps[place]!,
          states: text.match(/(?<= has )[^,]+/g)!.map((held) => chip(withCapitals(held))),
        })),
      ),
    };
  },
};

export const forks: LabTemplates = { trace, faults: [fault] };

/** Lab 05 on paper: verdicts by causal history, and two nodes that judge on arrival. */
import type { Explain, Trace } from '#given/lab-05-mini-ledger';
import { judgesOnArrival } from '#labs/lab-05-mini-ledger/checks/faults.ts';
import {
  entriesOf,
  LIMIT,
  pastOf,
  verdictsOf,
  type Move,
} from '#labs/lab-05-mini-ledger/checks/history.ts';
import { play } from '#labs/lab-05-mini-ledger/checks/play.ts';
import {
  inOrder,
  questionChecks,
  read,
  type Asked,
} from '#labs/lab-05-mini-ledger/checks/questions.ts';
import { knownTo } from '#labs/lab-05-mini-ledger/checks/verdict-reasons.ts';
import { balancesOf } from '#labs/lab-05-mini-ledger/reference/ledger.ts';
import { createPast } from '#labs/lab-05-mini-ledger/reference/past.ts';
import type { Box } from '#reference/picture/drawing.ts';
import { layersOf } from '#reference/picture/page/drawings/layering.ts';
import {
  chip,
  numbered,
  signed,
  timeline,
  type LabTemplates,
  type Template,
  type ValueOf,
} from './template.ts';

const PEOPLE = ['ann', 'ben', 'cleo'];
const FLOOR = signed(-LIMIT);
const BALANCES =
  'ann, ben and cleo each begin with a balance of 0. An accepted entry “X pays Y n” subtracts n from the balance of X, and adds n to that of Y. A refused entry changes no balance.';

const paymentText = ({ author, to, hours }: Asked): string => `${author} pays ${to} ${hours}`;
const verdictText = (isAccepted: boolean): string => (isAccepted ? 'accepted' : 'refused');

const boxesOf = (
  moves: readonly Move[],
): readonly Required<Pick<Box, 'name' | 'lines' | 'parents'>>[] => {
  const entries = entriesOf(moves);
  const names = moves.map((move, place) => `${place + 1}: ${paymentText(move)}`);
  return entries.map(({ links }, place) => {
    const parents = entries.flatMap(({ id }, other) => (links.includes(id) ? other : []));
    return {
      name: names[place]!,
      lines: [`parents: ${parents.map((parent) => parent + 1).join(', ') || 'none'}`],
      parents: parents.map((parent) => names[parent]!),
    };
  });
};

const trace: Template<readonly Move[], ValueOf<Trace>> = {
  check: questionChecks[0]!,
  suits(moves) {
    const boxes = boxesOf(moves);
    const rows = layersOf(boxes);
    const isNarrow = rows.every((row) => row.filter(({ box }) => box).length <= 2);
    return rows.length === 4 && isNarrow && boxes.flatMap(({ parents }) => parents).length === 6;
  },
  pose(moves, { accepted, balances }) {
    const boxes = boxesOf(moves);
    const known = moves.map((_, place) => knownTo(moves, verdictsOf(moves), place));
    const verdicts = moves.map((_, place) => verdictText(accepted.includes(place + 1)));
    const historyText = (place: number): string =>
      [...pastOf(entriesOf(moves), place)]
        .map((each) => `${each + 1}`)
        .sort()
        .join(', ') || 'none';
    return {
      title: 'Causal histories in a ledger',
      minutes: 8,
      paragraphs: [
        BALANCES,
        'A node has the six entries of the drawing. Arrows point to parents. The *causal history* of an entry is its parents, their parents and so on, whether accepted or not.',
        `To judge an entry, the node computes the payer’s *known balance*: the balance after only the accepted entries in that causal history. It accepts the entry if the known balance minus the amount is at least ${FLOOR}.`,
      ],
      figure: { kind: 'graph', title: 'The entries', caption: '', legend: {}, boxes },
      parts: [
        {
          ask: 'For each entry, give the payer’s known balance, and the verdict: accepted or refused.',
          points: 3,
          columns: numbered('entry', moves.length),
          rows: ['known balance', 'verdict'],
          answer: [known.map(signed), verdicts],
          marking: '½ point for each right column.',
        },
        {
          ask: 'Give the balances after all accepted entries.',
          points: 3,
          columns: PEOPLE,
          answer: [PEOPLE.map((name) => signed(balances[name]!))],
          marking:
            '1 point for each balance that is right, or follows from the student’s verdicts.',
        },
      ],
      run: timeline(
        `An entry is refused if it takes the known balance below ${FLOOR}.`,
        ['causal history', 'known balance − amount'],
        moves.map(({ hours }, place) => ({
          text: boxes[place]!.name,
          states: [
            chip(historyText(place)),
            chip(
              `${signed(known[place]!)} − ${hours} = ${signed(known[place]! - BigInt(hours))}: ${verdicts[place]}`,
              !accepted.includes(place + 1),
            ),
          ],
        })),
      ),
    };
  },
};

interface Arrival {
  /** The number of the entry, from 1. */
  readonly number: number;
  /** The payer's balance just before. */
  readonly balance: string;
  readonly verdict: string;
}

const arrivalsOf = (moves: readonly Move[], order: readonly number[]): readonly Arrival[] => {
  const entries = order.map((number) => entriesOf(moves)[number - 1]!);
  const played = play(judgesOnArrival, createPast(), inOrder(moves, order));
  const verdicts = new Map(played.flatMap(({ decided }) => decided));
  const isAccepted = ({ id }: { readonly id: string }): boolean => verdicts.get(id) === 'accepted';
  return entries.map((entry, place) => ({
    number: order[place]!,
    balance: signed(balancesOf(entries.slice(0, place).filter(isAccepted)).get(entry.author) ?? 0),
    verdict: verdictText(isAccepted(entry)),
  }));
};

const NODES = numbered('node', 2);

const fault: Template<Asked, ValueOf<Explain>> = {
  check: questionChecks[1]!,
  pose(asked, answer) {
    const { author, hours } = asked;
    const { entries, first, second } = answer;
    const { witness } = read(asked, answer) as {
      readonly witness: { readonly moves: readonly Move[] };
    };
    const nodes = [first, second].map((order) => arrivalsOf(witness.moves, order));
    const isDisputed = ({ number }: Arrival): boolean => entries[number - 1] === paymentText(asked);
    return {
      title: 'Two ledgers that disagree',
      minutes: 7,
      paragraphs: [
        `${BALANCES} X and Y differ, and n is a positive whole number.`,
        `Two nodes have *a fault*: each judges an entry once, when it arrives, by all entries that it has accepted so far. It accepts the entry if the payer’s balance minus the amount is at least ${FLOOR}.`,
        'Every entry reaches both nodes. The entries of one payer must arrive in the order of their numbers. Apart from that, you choose the order of arrival for each node.',
        `Your goal: *one node accepts the entry “${paymentText(asked)}”, and the other node refuses it.*`,
      ],
      parts: [
        {
          ask: 'Write at most 5 entries. Exactly one of them is the entry of the goal.',
          points: 2,
          columns: numbered('entry', 5),
          answer: [entries],
          marking: `Many answers are right. Besides “${paymentText(asked)}”, each has a payment by ${author} with a lower number (1 point), and a payment to ${author} (1 point).`,
        },
        {
          ask: `Give the two orders, as numbers of entries. For the entry of the goal, give the balance of ${author} just before it arrives, and the verdict: accepted or refused.`,
          points: 4,
          columns: ['order of arrival', `balance of ${author}`, 'verdict'],
          rows: NODES,
          answer: nodes.map((arrivals) => {
            const { balance, verdict } = arrivals.find(isDisputed)!;
            return [arrivals.map(({ number }) => number).join(', '), balance, verdict];
          }),
          marking: `Follow the student’s two orders up to “${paymentText(asked)}”, and skip each entry that would take its payer below ${FLOOR}. 3 points if ${author} then has at least ${signed(BigInt(hours) - BigInt(LIMIT))} on one node and less on the other, and no payer’s entries have changed their order. ½ point for each row whose balance and verdict follow from its order.`,
        },
      ],
      run: timeline(
        'Each entry as it arrives, with its payer’s balance just before.',
        NODES,
        numbered('arrival', entries.length).map((text, place) => ({
          text,
          states: nodes.map((arrivals) => {
            const arrival = arrivals[place]!;
            return chip(
              `entry ${arrival.number}, balance ${arrival.balance}: ${arrival.verdict}`,
              isDisputed(arrival),
            );
          }),
        })),
      ),
    };
  },
};

export const ledger: LabTemplates = { trace, faults: [fault] };

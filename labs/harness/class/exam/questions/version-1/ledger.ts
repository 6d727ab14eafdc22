/**
 * The questions of exam version 1 for lab 05 (the ledger): verdicts by causal history, and two faulty nodes whose
 * verdicts depend on the order of arrival.
 */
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
} from '../template.ts';

const PEOPLE = ['ann', 'ben', 'cleo'];
const FLOOR = signed(-LIMIT);
const BALANCES =
  'ann, ben and cleo each begin with a balance of 0. An accepted entry “X pays Y n” subtracts n from the balance of X, and adds n to the balance of Y. A refused entry changes no balance.';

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

interface Arrival {
  /** The number of the entry, from 1. */
  readonly number: number;
  /** The payer's balance just before the entry arrives. */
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

/** The numbers of the entries whose known balance is wrong for a student who ignores the arrows. */
const causalEntries = (moves: readonly Move[]): readonly number[] =>
  arrivalsOf(
    moves,
    moves.map((_, place) => place + 1),
  )
    .filter(({ balance }, place) => balance !== signed(knownTo(moves, verdictsOf(moves), place)))
    .map(({ number }) => number);

const trace: Template<readonly Move[], ValueOf<Trace>> = {
  check: questionChecks[0]!,
  suits(moves) {
    const boxes = boxesOf(moves);
    const rows = layersOf(boxes);
    const isNarrow = rows.every((row) => row.filter(({ box }) => box).length <= 2);
    const arrows = boxes.flatMap(({ parents }) => parents);
    return (
      rows.length === 4 && isNarrow && arrows.length === 6 && causalEntries(moves).length === 3
    );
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
        `To judge an entry, the node computes the payer’s *known balance*: it counts only the accepted entries in that causal history. It accepts the entry if known balance − amount ≥ ${FLOOR}.`,
      ],
      figure: { kind: 'graph', title: 'The entries', caption: '', legend: {}, boxes },
      parts: [
        {
          ask: 'For each entry, give the payer’s known balance, and the verdict: accepted or refused.',
          points: 6,
          columns: numbered('entry', moves.length),
          rows: ['known balance', 'verdict'],
          answer: [known.map(signed), verdicts],
          marking: `A correct column gets 1½ points for entries ${causalEntries(moves).join(', ')}, where the causal history matters, and ½ point for the others.`,
        },
        {
          ask: 'Give the balances after all accepted entries.',
          points: 2,
          columns: PEOPLE,
          answer: [PEOPLE.map((name) => signed(balances[name]!))],
          marking:
            '2 points if all three are right. 1 point if two are, or if all follow from the student’s verdicts.',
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
        `Two nodes have *a fault*: each judges an entry once, when it arrives, and computes the payer’s balance from all entries that it has accepted so far. It accepts the entry if balance − amount ≥ ${FLOOR}.`,
        'Every entry reaches both nodes. The entries of one payer must arrive in the order in which you list them. Apart from that, you choose the order of arrival for each node.',
        `Your goal: *one node accepts the entry “${paymentText(asked)}”, and the other node refuses it.*`,
      ],
      parts: [
        {
          ask: `Write at most 5 entries. Exactly one of them is “${paymentText(asked)}”.`,
          points: 2,
          columns: numbered('entry', 5),
          answer: [entries],
          marking: `Many answers are right. 2 points if the orders in (b) reach the goal. Otherwise 1 point if somebody pays ${author}, and the earlier payments by ${author} add up to more than ${LIMIT - hours}.`,
        },
        {
          ask: `For each node, list the entry numbers in their order of arrival. For “${paymentText(asked)}”, give the balance of ${author} just before it arrives, and the verdict: accepted or refused.`,
          points: 4,
          columns: ['order of arrival', `balance of ${author}`, 'verdict'],
          rows: NODES,
          answer: nodes.map((arrivals) => {
            const { balance, verdict } = arrivals.find(isDisputed)!;
            return [arrivals.map(({ number }) => number).join(', '), balance, verdict];
          }),
          marking: `Follow the student’s two orders up to “${paymentText(asked)}”, and skip each entry that would take its payer below ${FLOOR}. They reach the goal (3 points) if ${author} then has at least ${signed(hours - LIMIT)} on one node and less on the other, and no payer’s entries have changed their order. Only then, add ½ point for each row with the right balance and verdict.`,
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

/**
 * Check 11.10 of lab 11 (discovery) asks the learner to time five spoofed announcements so that they hide a peer from a
 * node that keeps only the newest address. The check simulates the answer.
 */
import type { Check, TraceLine } from '#checkpoint';
import { printed, witnessing } from '#labs/harness/checks/answering.ts';
import { valueText } from '#labs/harness/world/value-text.ts';
import { take } from '#reference/layers/discovery/table.ts';

const SECONDS = 200;
const CLAIMS_MAX = 5;
const SEEN_MAX = 10;
const TTL_SECONDS = 120;
const [ANN, LIAR] = ['10.0.0.7:7001', '10.0.0.66:7001'];
const FAULT = 'a node that keeps the newest address';

interface Asked {
  readonly firstSecond: number;
  readonly everySeconds: number;
}

type Table = ReturnType<typeof take>;

/** The node: the reference, or one that forgets everything at each announcement. */
const nodeWith =
  (fault: string | undefined) =>
  (table: Table, second: number, address: string): Table => {
    const sighting = { did: 'ann', version: '1', address, ttlSeconds: TTL_SECONDS };
    return take(fault === undefined ? table : [], second * 1_000, sighting as never);
  };

const addressesIn = (table: Table): string => table.map(({ address }) => address).join(', ');

const play = ({ firstSecond, everySeconds }: Asked, claims: readonly number[], fault?: string) => {
  const hears = nodeWith(fault);
  const events: TraceLine[] = [];
  let table: Table = [];
  let seenSeconds = 0;
  const comes = (second: number, address: string): void => {
    table = hears(table, second, address);
    const who = address === ANN ? 'ann announces' : 'you announce';
    events.push({
      atMs: second * 1_000,
      text: `${who} ${address}; table: ${addressesIn(table)}`,
    });
  };
  for (let second = 0; second < SECONDS; second++) {
    if (second >= firstSecond && (second - firstSecond) % everySeconds === 0) comes(second, ANN);
    if (claims.includes(second)) comes(second, LIAR);
    if (addressesIn(table).includes(ANN)) seenSeconds += 1;
  }
  const hiddenSeconds = SECONDS - firstSecond - seenSeconds;
  return {
    harms: hiddenSeconds > 0 ? [`ann is in the table for ${seenSeconds} of ${SECONDS} s`] : [],
    outcome: 'ann is in the table all the time',
    trace: events.slice(0, 8),
    events,
  };
};

export const explainCheck: Check = witnessing<Asked, readonly number[]>({
  id: '11.10',
  verb: 'explain',
  law: 'You can hide ann from a node that believes the newest address',
  points: 5,
  symbol: 'explain',
  form: ['number'],
  subjects: 'nodes',
  // ann's period stays below 57 s. Near 60 s, a packet every 30 s would follow each of her announcements by chance.
  draw: ({ own }) => [{ firstSecond: own.integer(20), everySeconds: 40 + own.integer(17) }],
  argumentsOf: (asked) => [asked],
  read(_, answer) {
    const claims: readonly unknown[] = Array.isArray(answer) ? answer : [];
    const isSecond = (value: unknown): value is number =>
      Number.isInteger(value) && Number(value) >= 0 && Number(value) < SECONDS;
    if (claims.length >= 1 && claims.length <= CLAIMS_MAX && claims.every(isSecond)) {
      return { witness: claims };
    }
    const strange = claims.findIndex((each) => !isSecond(each));
    return {
      diagnosis: 'witness-no-seconds',
      headline: `Your answer must be a list of 1 to ${CLAIMS_MAX} times, in seconds`,
      input: printed(answer),
      saw: strange < 0 ? valueText(answer) : printed(claims[strange]),
      expected: `1 to ${CLAIMS_MAX} whole numbers from 0 to ${SECONDS - 1}`,
      because: 'you send an announcement at each of these seconds',
    };
  },
  faultsOf: () => ({ shown: FAULT, hidden: [] }),
  play,
  wish: () => ({
    text: `ann is in the table for at most ${SEEN_MAX} of ${SECONDS} s`,
    isMet: (harms) => harms.every((harm) => Number(/\d+/.exec(harm)) <= SEEN_MAX),
  }),
  question: ({ firstSecond, everySeconds }) => ({
    lines: [
      'A node keeps one address for each peer: the newest one that was announced.',
      `ann announces her address at second ${firstSecond}, and then every ${everySeconds} s. You are an attacker, and can announce another address for her.`,
      `At which seconds do you do this? You have ${CLAIMS_MAX} announcements. In the first ${SECONDS} s, the true address may be in the table for at most ${SEEN_MAX} s.`,
      'If both come in the same second, ann is first. Each announcement has a TTL of 120 s.',
    ],
  }),
  proves: `${CLAIMS_MAX} packets that hide a peer for ${SECONDS} s; the reference still finds her`,
});

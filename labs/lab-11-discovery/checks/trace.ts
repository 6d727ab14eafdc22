/**
 * Check 11.9 of lab 11 (discovery) shows the learner six packets, and asks when each of three peers leaves the table.
 */
import type { Check } from '#checkpoint';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Packet } from '../given.ts';

const NAMES = ['ann', 'ben', 'cleo'] as const;

/** The packets of the question, and the role of each peer. */
interface Asked {
  readonly packets: readonly Packet[];
  /**
   * An attacker spoofs a goodbye of the first peer. The second is announced twice, and the third sends a real goodbye.
   */
  readonly roles: readonly [stays: string, repeats: string, leaves: string];
}

const drawAsked = (own: Random): Asked => {
  const roles = own.shuffle(NAMES) as [string, string, string];
  const [stays, repeats, leaves] = roles;
  const hostsOf = new Map(roles.map((name, index) => [name, `10.0.0.${index + 7}`]));
  const packet = (
    second: number,
    did: string,
    ttlSeconds: number,
    host = hostsOf.get(did)!,
  ): Packet => ({
    second,
    did,
    address: `${host}:7001`,
    ttlSeconds,
  });
  const ttl = (): number => 60 + 10 * own.integer(4);
  const again = ttl();
  const packets = [
    packet(own.integer(5), stays, ttl()),
    packet(5 + own.integer(5), repeats, again),
    packet(10 + own.integer(5), leaves, ttl()),
    packet(20 + own.integer(5), stays, 0, '10.0.0.66'),
    packet(30 + own.integer(5), repeats, again),
    packet(40 + own.integer(5), leaves, 0),
  ];
  return { packets, roles };
};

/** The second at which this peer leaves the table. Only the last packet with its address counts. */
const endOf = (name: string, { packets }: Asked): number => {
  const own = packets.filter(({ did }) => did === name);
  const last = own.findLast(({ address }) => address === own[0]!.address)!;
  return last.second + last.ttlSeconds;
};

const packetText = ({ second, did, address, ttlSeconds }: Packet): string => {
  const what = ttlSeconds === 0 ? 'leaves' : 'is at';
  const time = ttlSeconds === 0 ? '' : `, for ${ttlSeconds} s`;
  return `${second} s: ${did} ${what} ${address}${time}`;
};

const BECAUSE = [
  'a goodbye ends only the address that it names',
  'each announcement of an address starts its TTL again',
  'a goodbye works at once',
];

export const traceCheck: Check = comparing<Asked>({
  id: '11.9',
  verb: 'trace',
  law: 'You can say when each peer leaves the table',
  points: 5,
  symbol: 'trace',
  form: { '*': 'number' },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: ({ packets }) => [packets],
  inputText: ({ packets }) => packets.map(packetText).join('; '),
  partsOf: (asked, answer) =>
    asked.roles.map((name, index): Part => ({
      isRight: answer[name] === endOf(name, asked),
      diagnosis: index === 0 ? 'trace-stranger' : index === 1 ? 'trace-repeated' : 'trace-goodbye',
      headline: `Your answer is wrong about when ${name} leaves the table`,
      saw: answer[name] === undefined ? 'nothing' : printed(answer[name]),
      expected: 'a different second',
      because: BECAUSE[index]!,
    })),
  question: ({ packets }) => ({
    lines: [
      'Six packets reach your node:',
      ...packets.map((packet) => `  ${packetText(packet)}`),
      'Nothing else comes. At which second does each of the three peers leave the table?',
    ],
  }),
  proves: '6 packets, among them two goodbyes',
});

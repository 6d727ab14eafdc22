/** Variables outside `create`: found where a fault comes of them, and nowhere else. */
import { expect, it } from 'vitest';
import { TOP, type Parts } from '#checkpoint';
import type { GossipOptions } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { findLab } from '#labs/catalog.ts';
import { playingWith } from '#labs/harness/gossip-world/playing.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { folderSubject } from '#labs/harness/grading/subject.ts';
import { whereIs } from '#labs/harness/grading/where.ts';
import { adapter } from '#labs/lab-07-gossip-sync/adapter.ts';
import { pushes } from '#labs/lab-07-gossip-sync/checks/schedules.ts';
import { createRandom } from '#reference/sim/random.ts';
import { ROOT } from '#start/built.mjs';
import { create } from '#solutions/lab-07-gossip-sync/gossip.ts';

const lab = findLab('07')!;
const check = playingWith(
  adapter,
  {},
)({
  id: '07.8',
  law: 'Nodes share no state',
  points: 1,
  place: { file: 'gossip.ts', symbol: 'create' },
  demands: {},
  inputs: pushes,
  proves: String,
});
const random = createRandom('sharing');
const [schedule] = check.inputs({ random, own: random });

/** A gossip that tells everybody in `peers` what it holds before it publishes. */
const talkative = (options: GossipOptions, peers: Set<Did>) => {
  const gossip = create(options);
  return {
    ...gossip,
    joined(now: number, peer: Did) {
      peers.add(peer);
      return gossip.joined(now, peer);
    },
    publish: (now: number, record: SignedRecord) => [
      ...[...peers].flatMap((peer) => gossip.joined(now, peer)),
      ...gossip.publish(now, record),
    ],
  };
};

const findingOf = (load: () => Parts) =>
  check.judge(schedule, check.observe(load(), schedule, {}, load));

it('names a variable that all nodes share', () => {
  const load = () => {
    const peers = new Set<Did>();
    return { gossip: { create: (options: GossipOptions) => talkative(options, peers) } };
  };
  expect(findingOf(load)).toMatchObject({
    diagnosis: 'shares-between-nodes',
    saw: expect.stringMatching(/^(?<node>\w+) sends \k<node> /) as unknown,
    place: { file: 'gossip.ts', symbol: TOP },
  });
});

it('finds none where each node has its own', () => {
  const load = () => ({
    gossip: { create: (options: GossipOptions) => talkative(options, new Set()) },
  });
  expect(findingOf(load)).toBeUndefined();
});

it('blames no variable for a fault that each node has by itself', () => {
  const load = () => ({
    gossip: {
      create: (options: GossipOptions) => talkative(options, new Set([options.self])),
    },
  });
  expect(findingOf(load)?.diagnosis).toBe('talks-to-itself');
});

it.each([
  [
    'const a = 1;\nconst heard = new Set<Did>();\n',
    { file: 'gossip.ts', line: 2, symbol: 'heard' },
  ],
  [
    'const KINDS = new Set(["a"]);\nlet turn = 0;\n',
    { file: 'gossip.ts', line: 2, symbol: 'turn' },
  ],
  ['const f = () => {\n  let turn = 0;\n};\n', { file: 'log.ts', line: 1, symbol: 'all' }],
])('leads to the variable: %j', (text, where) => {
  const subject = folderSubject(diskFiles, lab, `${ROOT}/solutions/lab-07-gossip-sync`);
  const texts = new Map([
    ['log.ts', 'export const all: Did[] = [];\n'],
    ['gossip.ts', text],
  ]);
  if ('kind' in subject) throw new Error(subject.reason);
  expect(whereIs(subject, texts, { file: 'gossip.ts', symbol: TOP })).toEqual(where);
});

/**
 * The exam question about flaws for lab 17: changes to two-phase commit. The simulator of
 * `labs/harness/protocol-world/` tries each change with each payment and each event, such as a restart, a timeout or a
 * duplicated message.
 */
import type { ProtocolHost, ProtocolNode } from '#contracts/protocol.ts';
import type { Cluster } from '#labs/harness/protocol-world/cluster.ts';
import { playQuietly } from '#labs/harness/protocol-world/run.ts';
import { subjectOf } from '#labs/harness/protocol-world/subject.ts';
import { CLUSTERS, SHARDS } from '#labs/lab-17-two-phase-commit/checks/clusters.ts';
import { ACCOUNTS, type Decision } from '#labs/lab-17-two-phase-commit/given.ts';
import { coordinator, shard, type Disk } from '#labs/lab-17-two-phase-commit/reference.ts';
import { listed } from '#reference/picture/sentences.ts';
import { table } from '../template.ts';
import { cachedBy } from './cached.ts';
import type { Change, Flaws } from './question.ts';

const PAYMENTS = 4;

/** How far a payment has come. Each list names shards. */
interface Stage {
  readonly prepared: readonly string[];
  /** The shards whose yes has reached the coordinator. */
  readonly counted: readonly string[];
  readonly decision?: Decision;
  /** The shards that the decision has reached. */
  readonly informed: readonly string[];
}

export type State = readonly Stage[];

const STAGES: readonly Stage[] = [
  { prepared: SHARDS, counted: [], informed: [] },
  { prepared: [], counted: [], informed: [] },
  ...[[], SHARDS].flatMap((informed): Stage[] => [
    { prepared: SHARDS, counted: SHARDS, decision: 'commit', informed },
    { prepared: SHARDS, counted: [], decision: 'abort', informed },
  ]),
  ...SHARDS.flatMap((one): Stage[] => [
    { prepared: [one], counted: [], informed: [] },
    { prepared: [one], counted: [one], informed: [] },
    { prepared: SHARDS, counted: [one], informed: [] },
    { prepared: SHARDS, counted: SHARDS, decision: 'commit', informed: [one] },
    { prepared: SHARDS, counted: [], decision: 'abort', informed: [one] },
  ]),
];

/** Wraps the reference's code of a role. */
type Plant = (code: ProtocolNode) => ProtocolNode;

interface Variant extends Change<State> {
  readonly coordinator?: Plant;
  readonly shard?: Plant;
  /** What a shard decides by itself when its timer expires. */
  readonly atTimeout?: (isInDoubt: boolean) => Decision | undefined;
  /** Says which payments this change puts at risk. A state in which it is harmless has none. */
  readonly whyHarmless: string;
}

/** The node finds this part of its disk empty after a restart. */
const forgetting =
  (empty: object): Plant =>
  (code) =>
  (host) =>
    code({ ...host, stored: host.stored && { ...host.stored, ...structuredClone(empty) } });

const NOT_IN_DOUBT_OF_COMMIT = 'No shard is in doubt about a payment that is decided commit.';

const CHANGES: Readonly<Record<string, Variant>> = {
  forgetsDecision: {
    rule: 'The coordinator keeps its decisions only in memory.',
    whyHarmless:
      'No payment is committed on one shard and in doubt on the other. So after a restart, both shards get the same answer, or need none.',
    inGeneral: 'Yes. If one shard has committed, the other’s inquiry gets abort after a restart.',
    coordinator: forgetting({ committed: [] }),
  },
  forgetsVote: {
    rule: 'A shard keeps its yes only in memory. It still stores what it has committed or aborted.',
    whyHarmless: `${NOT_IN_DOUBT_OF_COMMIT} So a shard can forget only a payment that aborts anyway.`,
    inGeneral: 'Yes. A shard can forget a payment that is decided commit, and never apply it.',
    shard: forgetting({ prepared: {} }),
  },
  abortsAlone: {
    rule: 'A shard that is in doubt aborts when its timer expires.',
    whyHarmless: `${NOT_IN_DOUBT_OF_COMMIT} So a shard can abort only a payment that aborts anyway.`,
    inGeneral: 'Yes. The coordinator may have decided commit, and then the other shard commits.',
    atTimeout: (isInDoubt) => (isInDoubt ? 'abort' : undefined),
  },
  commitsAlone: {
    rule: 'A shard that is in doubt commits when its timer expires.',
    whyHarmless:
      'Wherever a shard is in doubt, the decision is commit. So the other shard commits that payment too.',
    inGeneral: 'Yes. The coordinator may abort, and then the other shard does not commit.',
    atTimeout: (isInDoubt) => (isInDoubt ? 'commit' : undefined),
  },
  presumesCommit: {
    rule: 'After it has restarted, the coordinator answers commit if its log has nothing about the payment.',
    whyHarmless:
      'In each payment that is not decided commit, both shards are in doubt, or neither is. So both commit it, or neither does.',
    inGeneral: 'Yes. One shard can be in doubt, while the other has aborted or has got no prepare.',
    coordinator: (code) => (host) => {
      const send: ProtocolHost['send'] = (to, message) =>
        host.send(to, { ...(message as object), type: 'commit' });
      return code(host.stored ? { ...host, send } : host);
    },
  },
  countsVotes: {
    rule: 'The coordinator decides commit when it has received two yes votes, even from the same shard.',
    whyHarmless:
      'A copy can be the second vote only where the coordinator has one yes. In each such payment, if there is any, both shards are in doubt, so both apply it.',
    inGeneral:
      'Yes. A copy of one shard’s yes can commit a payment that the other has not prepared.',
    coordinator: (code) => (host) => {
      const node = code(host);
      let votes = 0;
      // The wrapper passes on the first two votes as those of the two shards, whichever sent them. Later votes are
      // inquiries.
      const isOpen = (): boolean => host.now() === 0 && !host.stored;
      return {
        ...node,
        receive: (from, message) => node.receive((isOpen() && SHARDS[votes++]) || from, message),
      };
    },
  },
  forgetsIds: {
    rule: 'A shard forgets the id of a payment as soon as it has committed or aborted it.',
    whyHarmless:
      'No shard has committed a payment yet. A copy of prepare can only repeat an aborted payment, which aborts again.',
    inGeneral: 'Yes. A copy of prepare makes a shard prepare and apply a committed payment again.',
    shard: (code) => (host) =>
      code({ ...host, store: (disk) => host.store(Object.assign(disk as Disk, { ended: [] })) }),
  },
  abortsEarly: {
    rule: 'A shard that expects a payment, but has got no prepare, aborts it when its timer expires.',
    whyHarmless:
      'A shard without a prepare has not voted yes, so the coordinator cannot commit that payment, and the other shard does not apply it either.',
    inGeneral: 'No. A commit needs the yes of that shard, in every state.',
    atTimeout: (isInDoubt) => (isInDoubt ? undefined : 'abort'),
  },
};

/**
 * The lab's cluster without its property checks, so that each run ends with reads. The request `timeout` makes a timer
 * expire.
 */
const cluster: Cluster = {
  ...CLUSTERS[0]!,
  roles: {
    coordinator: { ...CLUSTERS[0]!.roles['coordinator']!, names: ['c1'] },
    shard: {
      names: SHARDS,
      operations: [{ kind: 'timeout' }],
      lastRequests: (name) => [{ kind: 'read', account: ACCOUNTS[name]![0] }],
    },
  },
  always: [],
  lastTurns: SHARDS,
};

/** The reference's shard with a timer for the change, and without an error at a commit for which it has no yes. */
const shardWith =
  ({ atTimeout }: Variant): ProtocolNode =>
  (host) => {
    let disk = host.stored as Disk | undefined;
    const store = (stored: unknown): void => host.store((disk = stored as Disk));
    const node = (shard as ProtocolNode)({ ...host, store });
    const isInDoubt = (): boolean => Object.keys(disk?.prepared ?? {}).length > 0;
    return {
      ...node,
      request(operation, answer) {
        if ((operation as { kind: string }).kind === 'read')
          return node.request!(operation, answer);
        const type = atTimeout?.(isInDoubt());
        if (type) node.receive('c1', { type, id: 'c1.1' });
        answer('ok');
      },
      receive(from, message) {
        if ((message as { type: string }).type !== 'commit' || isInDoubt())
          node.receive(from, message);
      },
    };
  };

/** The steps after which the coordinator decides abort: two seconds pass without both votes. */
const GIVE_UP = ['drop c1', 'wait 2'];

const openingOf = ({ prepared, counted, decision, informed }: Stage): readonly string[] => [
  'ask c1 pay ann dora 1',
  ...SHARDS.map((name) => `${prepared.includes(name) ? 'pass' : 'lose'} c1 ${name}`),
  ...counted.map((name) => `pass ${name} c1`),
  ...(decision === 'abort' ? GIVE_UP : []),
  ...informed.map((name) => `pass c1 ${name}`),
  'drop c1',
];

/** Each event that a student can name, with its steps. */
const eventsIn = ({ informed }: Stage): readonly (readonly [string, readonly string[]])[] => [
  ['restart coordinator', ['stop c1', 'restart c1']],
  ...SHARDS.flatMap((name): [string, string[]][] => [
    [`restart ${name}`, [`stop ${name}`, `restart ${name}`]],
    [`timeout ${name}`, [`ask ${name} timeout`]],
    [`copy prepare ${name}`, [`copy c1 ${name} ${informed.includes(name) ? 2 : 1}`]],
    [`copy yes ${name}`, [`copy ${name} c1`]],
  ]),
];

interface Split {
  readonly event: string;
  /** How often each shard has applied the payment in the end. */
  readonly times: readonly number[];
}

const playAll = (stage: Stage, change: Variant): readonly Split[] => {
  const codes = { coordinator: coordinator as ProtocolNode, shard: shardWith(change) };
  const subject = subjectOf(cluster, (name) => {
    const role = name as keyof typeof codes;
    return change[role]?.(codes[role]) ?? codes[role];
  });
  return eventsIn(stage).flatMap(([event, own]) => {
    const steps = [...openingOf(stage), ...own, ...GIVE_UP, 'drop c1', 'calm'];
    const { broken, nodes } = playQuietly(cluster, subject, { cluster: '', steps, seed: 0 });
    if (broken) throw broken;
    const times = nodes.history
      .filter(({ last }) => last)
      .map(({ response }) => Math.abs(Number(response!.output)));
    return times[0] === times[1] ? [] : { event, times };
  });
};

/** The events after which one shard has applied the payment more often than the other. */
const splitsOf = cachedBy(
  (stage: Stage, { rule }: Variant) => [STAGES.indexOf(stage), rule],
  playAll,
);

const rowOf = ({ prepared, counted, decision, informed }: Stage): readonly string[] => [
  ...SHARDS.map((name) => {
    if (informed.includes(name)) return decision === 'commit' ? 'committed' : 'aborted';
    return prepared.includes(name) ? 'in doubt' : 'no prepare';
  }),
  decision
    ? `decided ${decision}`
    : `has ${counted.length > 0 ? `yes of ${counted[0]}` : 'no vote'}`,
];

const APPLIES = ['does not apply it', 'applies it once', 'applies it twice'];

export const commitFlaws: Flaws<State, Variant> = {
  title: 'Two-phase commit with one change',
  minutes: 14,
  changes: CHANGES,
  draw: (random) => random.shuffle(STAGES).slice(0, PAYMENTS),
  show: (state) => ({
    paragraphs: [
      'A coordinator runs four other payments between the valley and the hill, on separate accounts. It presumes abort, and writes only “commit” to its log. A decision is final. A shard ignores a prepare whose id it knows, and a commit if it has not voted yes. The table shows what has arrived. All other messages so far are lost.',
      'Now exactly one event happens. *restart N*: the coordinator or a shard crashes and restarts. *timeout S*: a timer of the shard S expires, which a correct shard ignores. *copy prepare S* or *copy yes S*: for one payment, one copy of an earlier prepare to S, or of an earlier yes from S, arrives.',
      'Then the coordinator aborts what it has not decided, and tells nobody. Finally, each shard in doubt inquires, and learns the outcome from the answer. Each change is made alone.',
    ],
    figure: table(
      ['payment', ...SHARDS, 'coordinator'],
      state.map((stage, place) => [`${place + 1}`, ...rowOf(stage)]),
    ),
  }),
  ask: 'find an event and a payment so that in the end *one shard has applied this payment more often than the other.*',
  boxes: ['event', 'payment'],
  elsewhere: 'with other rows in the table',
  harms: (state, change) =>
    state.flatMap((stage, place) =>
      splitsOf(stage, change).map(({ event, times }) => ({
        answer: [event, `${place + 1}`],
        effect: `Payment ${place + 1}, after “${event}”: ${listed(SHARDS.map((name, at) => `the ${name} ${APPLIES[times[at]!]}`))}.`,
      })),
    ),
  whyHarmless: (_, { whyHarmless }) => whyHarmless,
};

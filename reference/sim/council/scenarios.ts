/**
 * The scenarios of `npm run sim stewards N`: sequences of events in the council that random faults would rarely produce
 * in the right order.
 *
 * Each one changes the plan that `draw.ts` has generated, so the nemeses, ambushes and other proposals go on around it.
 */
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { between, NEMESES } from '../nemesis/draw.ts';
import { inOrder, type Action, type FaultAction, type Matter, type Plan } from '../nemesis/plan.ts';
import { createRandom, type Random } from '../random.ts';
import { action, drawCouncil, placesFrom, type Casting, type PlanOfCouncil } from './draw.ts';

export interface Scenario {
  readonly summary: string;
  readonly stewardsMin: number;
  readonly casting: Casting;
  readonly change: (plan: PlanOfCouncil, random: Random) => PlanOfCouncil;
}

/** The first serial number of a scenario's grants. It is above those that `draw.ts` uses. */
const SERIAL_MIN = 100;

const grant = (index: number): Matter => ({ kind: 'grant', serial: SERIAL_MIN + index });

const propose = (
  matter: Matter,
  by: readonly number[],
  approvers: readonly number[],
  afterMs = 0,
): FaultAction => ({ do: 'propose', matter, by, approvers, afterMs });

const approve = (matter: Matter, approvers: readonly number[]): FaultAction =>
  propose(matter, [], approvers);

const cutOff = ({ nodes }: Plan, side: readonly number[], forMs: number): FaultAction => {
  const others = placesFrom(0, nodes).filter((node) => !side.includes(node));
  return {
    do: 'part',
    forMs,
    cuts: [
      { from: side, to: others },
      { from: others, to: side },
    ],
  };
};

const betrayals = ({ council }: PlanOfCouncil, tactic: string): readonly Action[] =>
  placesFrom(0, council.liars).map((liar) =>
    action(0, { do: 'betray', liar, tactic, forMs: undefined }),
  );

/** The honest stewards who stay to the end. */
const lastingIn = ({ council, actions }: PlanOfCouncil): readonly number[] =>
  placesFrom(0, council.honest).filter(
    (node) =>
      !council.absent.includes(node) &&
      !actions.some(({ deed }) => deed.do === 'leave' && deed.node === node),
  );

const quorumIn = ({ council }: PlanOfCouncil): number =>
  quorumOf(council.honest + council.liars).votesMin;

/** Every node dials all others, so that each side of a cut stays connected. */
const meshed = ({ peers: _, ...plan }: PlanOfCouncil): PlanOfCouncil => plan;

const restore: Scenario['change'] = (plan, random) => {
  const { honest, liars } = plan.council;
  const [node = 0, ...others] = random.shuffle(lastingIn(plan));
  const spare = honest + liars - quorumIn(plan);
  // The member who relays is behind in some runs. Its answer must not count as that of a steward.
  const behind = [
    ...others.slice(0, spare),
    ...(spare === 0 || random.next() < 0.5 ? [honest] : []),
  ];
  const atMs = between(random, 0, 3_000);
  const afterMs = between(random, 3_000, 6_000);
  const restoredMs = atMs + afterMs;
  const restart: FaultAction = { do: 'crash', node, point: 'now', survivors: 0, downMs: 100 };
  const isLostEntry = ({ atMs: whenMs, deed }: Action): boolean =>
    deed.do === 'pay'
      ? deed.from === node && whenMs > atMs
      : deed.do === 'dispute' && deed.node === node;
  const actions = [
    ...plan.actions.filter((each) => !isLostEntry(each)),
    action(atMs, { do: 'restore', node, behind, afterMs, forMs: between(random, 6_000, 12_000) }),
    action(atMs, propose(grant(0), [node], others)),
    action(restoredMs + 1_000, propose(grant(1), [node], others)),
    ...(random.next() < 0.4 ? [action(restoredMs + between(random, 0, 4_000), restart)] : []),
  ];
  return { ...meshed(plan), actions };
};

/** One grant lacks one direct vote, and another has the other votes. The steward who agrees first may have given none. */
const reopen: Scenario['change'] = (plan, random) => {
  const stewards = random.shuffle(lastingIn(plan));
  const [first = 0, ...others] = stewards;
  const most = others.slice(0, quorumIn(plan) - 1);
  const hasVoted = most.length === others.length || random.next() < 0.25;
  const rest = [...others.slice(most.length), ...(hasVoted ? [first] : [])];
  const cutMs = between(random, 6_000, 8_000);
  const postponed = (each: Action): Action =>
    each.deed.do === 'propose' ? { ...each, atMs: each.atMs + cutMs } : each;
  const actions = [
    ...plan.actions.map(postponed),
    action(0, propose(grant(0), most.slice(0, 1), most.slice(1))),
    action(0, propose(grant(1), rest.slice(0, 1), rest.slice(1))),
    ...stewards.map((node) => action(between(random, 2_000, 4_000), { do: 'upgrade', node })),
    action(5_000, { do: 'reopen', nodes: [first] }),
    action(cutMs, cutOff(plan, [first], between(random, 6_000, 14_000))),
    action(cutMs, { do: 'reopen', nodes: others }),
    action(cutMs + between(random, 0, 3_000), approve(grant(0), [first])),
    action(cutMs + between(random, 0, 3_000), approve(grant(1), most)),
  ];
  return {
    ...meshed(plan),
    council: { ...plan.council, earlier: stewards.toSorted((a, b) => a - b) },
    actions,
  };
};

/** The new key of a steward is that of the last node. One list of stewards has the old key, and a later one the new. */
const replace: Scenario['change'] = (plan, random) => {
  const { council, nodes } = plan;
  const lasting = lastingIn(plan);
  const founding = [...placesFrom(0, council.honest), ...placesFrom(nodes, council.liars)];
  const lost = founding.filter((place) => !lasting.includes(place));
  const relay = nodes - 1;
  const isSteward = random.next() < 0.8;
  const old = isSteward ? random.pick(lost.length > 0 ? lost : founding) : relay;
  const proposer = random.pick(lasting);
  const decide = (matter: Matter, by = proposer): FaultAction => {
    const approvers = [...lasting, relay].filter((node) => node !== by);
    return propose(matter, [by], approvers, between(random, 0, 4_000));
  };
  const atMs = between(random, 0, 6_000);
  const advised = founding.map((place) => (place === old ? relay : place));
  const lists = [
    action(
      atMs + between(random, 0, 2_000),
      decide({ kind: 'stewards', places: founding }, random.pick(lasting)),
    ),
    action(atMs + between(random, 2_000, 10_000), decide({ kind: 'stewards', places: advised })),
  ];
  const actions = [
    ...plan.actions,
    action(atMs, decide({ kind: 'replace', old, by: isSteward ? relay : undefined })),
    ...(isSteward ? lists : []),
  ];
  return { ...plan, council: { ...council, hasNewKey: isSteward }, actions };
};

/** The liars use only tactics that sign no announcement. */
const withUnannouncedLiars: Scenario['change'] = (plan, random) => ({
  ...plan,
  actions: [
    ...plan.actions.filter(({ deed }) => deed.do !== 'betray'),
    ...betrayals(plan, 'downgrade'),
    ...(random.next() < 0.5 ? betrayals(plan, 'feign') : []),
  ],
});

/** Each proposer withdraws at about the time at which the others approve. Most are cut off from the others by then. */
const withdraw: Scenario['change'] = (plan, random) => {
  const withdrawals = placesFrom(0, 1 + random.integer(3)).flatMap((index) => {
    const [node = 0, ...others] = random.shuffle(lastingIn(plan));
    const matter = grant(index);
    const atMs = between(random, 0, 10_000);
    const side = [node, ...others.slice(0, random.integer(others.length))];
    const cut = cutOff(plan, side, between(random, 1_000, 8_000));
    return [
      action(atMs, propose(matter, [node], others, between(random, 1_000, 3_000))),
      ...(random.next() < 0.7 ? [action(atMs + 1_000, cut)] : []),
      action(atMs + between(random, 1_000, 2_500), { do: 'withdraw', node, matter }),
    ];
  });
  return { ...plan, actions: [...plan.actions, ...withdrawals, ...betrayals(plan, 'retract')] };
};

/** Every scenario, by its name on the command line. */
export const SCENARIOS: { readonly [name: string]: Scenario } = {
  restore: {
    summary: 'a steward restores a backup, and first meets nodes that missed her last votes',
    stewardsMin: 2,
    casting: { isEverybodyOnline: true },
    change: restore,
  },
  reopen: {
    summary: 'direct votes split, and the stewards upgrade and reopen across a partition',
    stewardsMin: 2,
    casting: { isEverybodyOnline: true, hasLiars: false },
    change: reopen,
  },
  replace: {
    summary: 'a key is replaced, and lists of stewards name the old key and the new key',
    stewardsMin: 1,
    casting: { hasNoRelay: true },
    change: replace,
  },
  withdraw: {
    summary: 'stewards withdraw proposals across a partition, and liars do so again and again',
    stewardsMin: 2,
    casting: {},
    change: withdraw,
  },
};

/** The scenario for one run among many. The runs take turns: no scenario, then each that this many stewards allow. */
export const scenarioInTurn = (turn: number, stewards: number): string | undefined => {
  const names = Object.keys(SCENARIOS).filter((name) => SCENARIOS[name]!.stewardsMin <= stewards);
  return [undefined, ...names][turn % (names.length + 1)];
};

/** A run of the council with this scenario. In any scenario, the liars of some runs stay unannounced. */
export const drawScenario = (
  name: string,
  seed: string,
  stewards: number,
  forced: readonly string[],
): Plan => {
  const { casting, change } = SCENARIOS[name]!;
  const random = createRandom(seed).fork('scenario');
  const changed = change(drawCouncil(seed, stewards, forced, casting), random);
  const plan = random.next() < 0.2 ? withUnannouncedLiars(changed, random) : changed;
  // Nemeses often upset the order of events, so some runs have only the forced ones.
  const isCalm = random.next() < 0.4;
  const isKept = ({ nemesis }: Action): boolean =>
    !isCalm || !Object.hasOwn(NEMESES, nemesis) || forced.includes(nemesis);
  return { ...plan, actions: inOrder(plan.actions.filter(isKept)) };
};

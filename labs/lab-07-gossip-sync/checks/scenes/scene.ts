/**
 * Defines scenes, and adds them to the checks of lab 07 (gossip sync). A scene is an input in which the check itself
 * plays the peers of ben, the node under test, so that it can send messages that no schedule produces.
 *
 * A scene is judged by the invariants of every run, and then by one expectation of its own.
 */
import type { Check, Finding, Goal, Parts, Rule } from '#checkpoint';
import { hasCome } from '#labs/harness/gossip-world/arrival.ts';
import { clockText, listText } from '#labs/harness/gossip-world/describe-event.ts';
import { linesWithDrops } from '#labs/harness/gossip-world/drops.ts';
import { judgeRun } from '#labs/harness/gossip-world/laws.ts';
import { placedBy } from '#labs/harness/gossip-world/playing.ts';
import { withPrints } from '#labs/harness/gossip-world/prints.ts';
import { endOf, recordingOf } from '#labs/harness/gossip-world/recording.ts';
import {
  namedIn,
  type Entry,
  type Event,
  type Play,
  type WorldRun,
} from '#labs/harness/gossip-world/run.ts';
import { noteSharing, whySharing } from '#labs/harness/world/shared-state.ts';
import { TRACE_MAX } from '#labs/harness/gossip-world/trace.ts';
import { createWorld, type LayersOf } from '#labs/harness/gossip-world/world.ts';
import { adapter } from '../../adapter.ts';
import { inGossip, places } from '../../places.ts';
import { isNotFor } from '../once.ts';
import { isRuleBroken, RULES, type RuleKey } from '../rules.ts';
import { NO_DIGEST } from '../schedules.ts';
import { createPeers, type Peers } from './peers.ts';

/** How a run fails an expectation. Its `symbol` may blame another function than the one that the scene names. */
export type Shortfall = Pick<Finding, 'diagnosis' | 'headline' | 'saw' | 'expected' | 'about'> &
  Partial<Pick<Scene, 'symbol'>>;
export type Expectation = (run: WorldRun) => Shortfall | undefined;

export interface Scene {
  /** A description of the scene, for the learner. */
  readonly input: string;
  /** By default ben is the only node, and no regular digest is due. */
  readonly world?: Partial<Omit<Play, 'steps'>>;
  /**
   * Whether the kit's first release did not state this property. A learner's folder from that release skips the scene.
   */
  readonly isLater?: boolean;
  play(peers: Peers): void;
  readonly expects: Expectation;
  readonly because: string;
  /** The function of `gossip.ts` that is responsible for the tested behaviour. */
  readonly symbol: string;
  /** The rule that the scene tries, if its check has rules. */
  readonly rule?: RuleKey;
  /**
   * If set, the scene tests good practice and costs no points. It holds the name of the probe and the text of its
   * remark.
   */
  readonly remark?: readonly [probe: string, text: string];
}

type Send = Extract<Event, { readonly on: 'say' }>;

/** The messages of one type that ben has sent. */
export const sentByBen = ({ events }: WorldRun, type: string): readonly Send[] =>
  events.flatMap((event) =>
    event.on === 'say' && event.node === 'ben' && event.said.type === type ? [event] : [],
  );

const byNumber = (left: Entry, right: Entry): number =>
  left.localeCompare(right, 'en', { numeric: true });

/** At the end, the node stores exactly these entries. */
export const stores =
  (entries: readonly Entry[], node = 'ben'): Expectation =>
  ({ end, events }) => {
    const { held, waiting } = end[node]!;
    const lacking = entries.find((entry) => !held.includes(entry));
    const surplus = held.find((entry) => !entries.includes(entry));
    if (lacking === undefined && surplus === undefined) return undefined;
    const event = events.findIndex(
      (each) => each.on === 'store' && each.node === node && each.entry === surplus,
    );
    return {
      about: lacking ? { node, entry: lacking } : { node, ...(event >= 0 && { event }) },
      diagnosis: 'stores-other-entries',
      headline: lacking ? `${node} never delivers ${lacking}` : `${node} stored ${surplus}`,
      saw: `${node} stores ${listText(held.toSorted(byNumber))}; ${waiting} waiting`,
      expected: `${node} stores ${listText(entries)}`,
    };
  };

/** Each node stores every entry that was sent to it. A node that has not pulled was sent nothing. */
export const storesWhatCame: Expectation = (run) =>
  run.names
    .map((node) =>
      stores(
        Object.keys(run.written).filter((entry) => hasCome(run, node, entry)),
        node,
      )(run),
    )
    .find((shortfall) => shortfall !== undefined);

/** ben has announced each of these entries. */
export const announces =
  (...entries: readonly Entry[]): Expectation =>
  (run) => {
    const pushed = sentByBen(run, 'announce').flatMap(namedIn);
    const lacking = entries.find((entry) => !pushed.includes(entry));
    if (lacking === undefined) return undefined;
    return {
      diagnosis: 'not-pushed',
      headline: `ben does not pass ${lacking} on`,
      saw: `ben announces ${listText(pushed)}`,
      expected: `ben announces ${listText(entries)} to a listener`,
      symbol: 'announce',
    };
  };

/** ben has counted each of these events with `note`, at least as often as it is listed. */
export const counts =
  (...expected: readonly string[]): Expectation =>
  ({ events }) => {
    const noted = events.flatMap((event) => (event.on === 'note' ? [event.what] : []));
    const times = (all: readonly string[], what: string): number =>
      all.filter((each) => each === what).length;
    const lacking = expected.find((what) => times(noted, what) < times(expected, what));
    if (lacking === undefined) return undefined;
    return {
      diagnosis: 'refusal-not-counted',
      headline: `ben does not return a \`note\` for each ${lacking}`,
      saw: `notes: ${listText(noted)}`,
      expected: listText(expected),
    };
  };

const worldOf = ({ world }: Scene): Play => ({
  names: ['ben'],
  seed: 'scene',
  lostGreetings: true,
  settings: NO_DIGEST,
  ...world,
  steps: [],
});

const playScene = (scene: Scene, layersOf: LayersOf): WorldRun => {
  const world = createWorld({ ...worldOf(scene), layersOf });
  scene.play(createPeers(world));
  return world.run();
};

/** Whether an event is worth showing. States and empty digests add nothing to the finding. */
const isTelling = (event: Event): boolean =>
  event.on !== 'state' &&
  event.on !== 'print' &&
  !(event.on === 'say' && event.said.clock && clockText(event.said.clock) === '{}');

const judgeScene = (id: string, scene: Scene, run: WorldRun): Finding | undefined => {
  const { input, because, remark } = scene;
  const play = worldOf(scene);
  const waitingMax = play.settings?.['waitingMax'] ?? Infinity;
  const broken = judgeRun(play, run, {
    prompt: true,
    waitingMax,
    waives: isNotFor(remark?.[0] ?? id),
  });
  if (broken) return placedBy(places)({ ...broken, input });
  const shortfall = scene.expects(run);
  if (!shortfall) return undefined;
  const { symbol = scene.symbol, ...words } = shortfall;
  const lines = linesWithDrops(run, run.events.filter(isTelling));
  const shown =
    lines.length < TRACE_MAX
      ? lines
      : [...lines.slice(0, 2), { text: '...' }, ...lines.slice(4 - TRACE_MAX)];
  const trace = [...shown, { atMs: endOf(run), mark: 'at the end', text: words.saw, bad: true }];
  const place = inGossip(symbol);
  return withPrints({ because, about: { node: 'ben' }, ...words, input, trace, place }, run);
};

/** The input of a check that stands for one of its scenes. */
interface SceneInput {
  readonly scene: number;
}

const isScene = (input: unknown): input is SceneInput => Object.hasOwn(input as object, 'scene');

/** The same check, which plays these scenes after its own inputs. `goal` gets the run of the last scene. */
export const withScenes = (
  check: Check,
  scenes: readonly Scene[],
  goal?: (run: WorldRun) => Goal,
): Check => {
  const own = <Item>(items: readonly Item[], inputs: readonly unknown[]): readonly Item[] =>
    items.filter((_, index) => !isScene(inputs[index]));
  const sceneOf = ({ scene }: SceneInput): Scene => scenes[scene]!;
  const isTried = (rule: Rule, input: unknown): boolean =>
    isScene(input) ? RULES[sceneOf(input).rule!] === rule.name : rule.isTriedBy(input);
  const inputsOf = (isMeant: (scene: Scene) => boolean): readonly SceneInput[] =>
    scenes.flatMap((each, scene) => (isMeant(each) ? [{ scene }] : []));
  return {
    ...check,
    inputs: (draw) => [
      ...check.inputs(draw),
      ...inputsOf(({ remark, isLater }) => !remark && !(isLater && draw.isEarlier)),
    ],
    probes: [...new Set(scenes.flatMap(({ remark }) => remark?.[0] ?? []))].map((name) => ({
      name,
      inputs: () => inputsOf(({ remark }) => remark?.[0] === name),
      text: (input: SceneInput) => sceneOf(input).remark![1],
    })),
    ...(check.rules && {
      rules: check.rules.map((rule) => ({
        name: rule.name,
        isTriedBy: (input) => isTried(rule, input),
        isBrokenBy: (finding, input) => isRuleBroken(rule.name, finding, isTried(rule, input)),
        judge: (input, run) =>
          isScene(input)
            ? judgeScene(check.id, sceneOf(input), run as WorldRun)
            : rule.judge
              ? rule.judge(input, run)
              : check.judge(input, run),
      })),
    }),
    observe(parts, input, others, load) {
      if (!isScene(input)) return check.observe(parts, input, others, load);
      const scene = sceneOf(input);
      const playWith = (partsOf: () => Parts): WorldRun =>
        playScene(scene, () => ({ ...others, ...adapter(partsOf(), others) }));
      const run = playWith(() => parts);
      if (!load) return run;
      return noteSharing(
        run,
        () => playWith(load),
        (each) => judgeScene(check.id, scene, each),
      );
    },
    judge(input, observation) {
      if (!isScene(input)) return check.judge(input, observation);
      const run = observation as WorldRun;
      const finding = judgeScene(check.id, sceneOf(input), run);
      return finding && run.shares ? whySharing(finding, 'gossip.ts') : finding;
    },
    smaller: (input) => (isScene(input) ? [] : (check.smaller?.(input) ?? [])),
    inputText: (input) => (isScene(input) ? sceneOf(input).input : check.inputText!(input)),
    ...(check.recording && {
      recording(input, observation) {
        if (!isScene(input)) return check.recording!(input, observation);
        const run = observation as WorldRun;
        const peers = run.events.flatMap((event) =>
          event.on === 'say' ? [event.node, event.to] : [],
        );
        return recordingOf({ ...run, names: [...new Set([...run.names, ...peers])] });
      },
    }),
    proves(count, runs, inputs) {
      const schedules = own(inputs, inputs);
      const [first, ...costs] = check
        .proves(schedules.length, own(runs, inputs), schedules)
        .split('\n');
      return [`${first}; ${count - schedules.length} scenes`, ...costs].join('\n');
    },
    ...(goal && { goal: (runs) => goal(runs.at(-1) as WorldRun) }),
  };
};

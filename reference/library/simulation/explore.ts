/** `explore` of `murmuration-kit/sim`: searches for a failing run of a protocol, or replays a given one. */
import { promiseMisuse } from '#reference/sim/protocol/broken.ts';
import { replay } from '#reference/sim/protocol/search/replay.ts';
import { Search } from '#reference/sim/protocol/search/search.ts';
import { undecidedError } from '#reference/sim/protocol/search/undecided.ts';
import { adviceOn } from '#reference/sim/protocol/show/advice.ts';
import { recordingOf } from '#reference/sim/protocol/show/recording.ts';
import type { Detail } from '#reference/sim/protocol/show/story.ts';
import { failureText } from '#reference/sim/protocol/show/text.ts';
import { parseReplay, replayText, type Replay } from '#reference/sim/protocol/steps.ts';
import { Tally, type ExploreReport } from '#reference/sim/protocol/tally.ts';
import type { Protocol, ProtocolTypes } from '#contracts/protocol.ts';
import { demandFields, validate } from '#reference/sim/protocol/validate.ts';
import type { Subject, World } from '#reference/sim/protocol/world.ts';
import { seedText, whole } from './ranges.ts';
import { watched, type Explanations } from './watch.ts';

/** The options of `explore`, which select the runs that it tries. */
export interface ExploreOptions {
  /** With one version of the kit, the same seed gives the same result. Default: 1. */
  readonly seed?: string | number | undefined;
  /**
   * How many runs are tried. The limit is a count and not a time, so that every machine gets the same result. Default:
   * 2 000.
   */
  readonly runs?: number | undefined;
  /** The `replay` of a `Failure`. If it is given, only that run is simulated. */
  readonly replay?: string | undefined;
  /**
   * Whether the text and the page of a failure have every event of its run. Default: false, which leaves out repeats,
   * timers that do nothing, and most of what happens after the faults have ended.
   */
  readonly allEvents?: boolean | undefined;
  /** Is called once when the runs are over, with what has happened in them. The report is the evidence of a pass. */
  readonly onReport?: ((report: ExploreReport) => void) | undefined;
}

/** The smallest failing run that `explore` has found. */
export interface Failure {
  /**
   * The name of the violated property: one of your laws, or one that every node must keep, such as `no node throws`.
   */
  readonly law: string;
  /** A description of the failure, with the run line by line. It is for people, and its wording may change. */
  readonly text: string;
  /** The steps of the run, for the option `replay`. Later versions of the kit read it too. */
  readonly replay: string;
  /** Makes an HTML page on which you can step through the run. It is one file, and needs no network. */
  html(): Promise<string>;
}

const EXPLANATIONS: Explanations = {
  advice: 'A node has host.now, host.random and host.setTimer, and a request has draw',
  promiseError: promiseMisuse,
};

interface Outcome {
  readonly report: ExploreReport;
  readonly failure: Failure | undefined;
  /** Why the runs are no pass, if none of them fails. */
  readonly doubt: RangeError | undefined;
}

const failureOf = (world: World, detail: Detail): Failure => {
  const advice = adviceOn(world);
  return {
    law: world.broken!.law,
    text: failureText(world, advice, detail),
    replay: replayText(world),
    async html() {
      const { pageFile } = await import('#reference/picture/document.ts');
      const recording = recordingOf(world, { detail, hasHint: true });
      // The page adds the last full stop.
      const because = advice.length > 0 && { because: advice.join(' ').slice(0, -1) };
      const finding = { ...recording.finding!, ...because };
      return pageFile([{ label: 'Your code', recording: { ...recording, finding } }]);
    },
  };
};

const searched = (subject: Subject, seed: string, runs: number, detail: Detail): Outcome => {
  const search = new Search(subject, seed);
  const failing = search.find(runs);
  const failure = failing && failureOf(failing, detail);
  return { report: search.tally.report(), failure, doubt: search.doubt() };
};

const replayed = (subject: Subject, given: Replay, detail: Detail): Outcome => {
  const world = replay(subject, given);
  const tally = new Tally(subject.protocol);
  tally.add(world);
  return {
    report: tally.report(),
    failure: world.broken && failureOf(world, detail),
    doubt: world.isUndecided ? undecidedError(world) : undefined,
  };
};

/**
 * Searches for a run in which the protocol violates one of its properties (laws), and shrinks that run. Returns
 * undefined if it finds none, which is evidence but not a proof.
 *
 * A run also fails if a node throws, depends on a promise, uses a real clock, timer or random number, sends a value
 * that is not JSON, sends to an unknown name, or never stops sending. It does not help to catch the error.
 *
 * Throws a `RangeError` if no run fails, but a pass would mean nothing: the nodes did nothing, `linearizable` saw no
 * answer or could not decide a history, or a law in `sometimes` never held.
 *
 * Also throws a `RangeError` for an invalid field, and for a replay with a step that can no longer be taken. Throws a
 * `SyntaxError` for a replay that it cannot read, and a `TypeError` for a law, a view or a request that it cannot use.
 */
export const explore = <const Roles extends { [Name in keyof Roles]: ProtocolTypes }>(
  protocol: Protocol<Roles>,
  options: ExploreOptions = {},
): Failure | undefined => {
  const plain = protocol as unknown as Protocol;
  validate(plain);
  demandFields('options', options, ['seed', 'runs', 'replay', 'allEvents', 'onReport']);
  const seed = seedText(options.seed ?? 1);
  const runs = whole('runs', options.runs ?? 2_000, 1, Number.MAX_SAFE_INTEGER);
  if (options.replay !== undefined && typeof options.replay !== 'string')
    throw new RangeError('replay: expected a text, such as failure.replay');
  const given = options.replay === undefined ? undefined : parseReplay(options.replay);
  if (options.allEvents !== undefined && typeof options.allEvents !== 'boolean')
    throw new RangeError('allEvents: expected true or false');
  const detail = options.allEvents ? 'all' : 'needed';
  if (options.onReport !== undefined && typeof options.onReport !== 'function')
    throw new RangeError('onReport: expected a function, which gets the report');
  const { report, failure, doubt } = watched(EXPLANATIONS, (call) => {
    const subject = { protocol: plain, call };
    return given ? replayed(subject, given, detail) : searched(subject, seed, runs, detail);
  });
  options.onReport?.(report);
  if (!failure && doubt) throw doubt;
  return failure;
};

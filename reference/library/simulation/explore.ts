/**
 * `explore` of `murmuration-kit/sim`: searches for a failing run of a protocol. It guards the run against the real
 * clock, real randomness and promises.
 */
import { promiseHooks } from 'node:v8';
import { guard } from '#reference/sim/guard.ts';
import { promiseMisuse } from '#reference/sim/protocol/broken.ts';
import type { Caller } from '#reference/sim/protocol/nodes.ts';
import { replay, search } from '#reference/sim/protocol/search/search.ts';
import { recordingOf } from '#reference/sim/protocol/show/recording.ts';
import { failureText } from '#reference/sim/protocol/show/text.ts';
import { parseReplay, replayText } from '#reference/sim/protocol/steps.ts';
import type { Protocol, ProtocolTypes } from '#contracts/protocol.ts';
import { demandFields, validate } from '#reference/sim/protocol/validate.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { seedText, whole } from './ranges.ts';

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

/**
 * Gives `play` a function that calls a node's code and throws if that code makes a promise, even one that it does not
 * return.
 */
const guarded = <Value>(play: (call: Caller) => Value): Value => {
  let isInNode = false;
  let promised: Error | undefined;
  const unwatch = promiseHooks.onInit(() => {
    // The error is made here, so that its stack leads to the line that made the promise.
    if (isInNode) promised ??= promiseMisuse();
  });
  const unguard = guard(
    'A node has host.now, host.random and host.setTimer, and a request has draw',
  );
  try {
    return play((code) => {
      [isInNode, promised] = [true, undefined];
      try {
        code();
      } catch (error) {
        throw promised ?? error;
      } finally {
        isInNode = false;
      }
      if (promised) throw promised;
    });
  } finally {
    unguard();
    unwatch();
  }
};

const failureOf = (world: World): Failure => ({
  law: world.broken!.law,
  text: failureText(world),
  replay: replayText(world),
  async html() {
    const { pageFile } = await import('#reference/picture/document.ts');
    return pageFile([{ label: 'Your code', recording: recordingOf(world) }]);
  },
});

/**
 * Searches for a run in which the protocol violates one of its properties (laws), and shrinks that run. Returns
 * undefined if it finds none, which is evidence but not a proof.
 *
 * A run also fails if a node throws, makes a promise, uses the real clock or `Math.random`, sends a value that is not
 * JSON, sends to an unknown name, or never stops sending.
 *
 * Throws a `RangeError` for an invalid field, and for a replay with a step that can no longer be taken. Throws a
 * `SyntaxError` for a replay that it cannot read, and a `TypeError` for a law, a view or a request that it cannot use.
 */
export const explore = <const Roles extends { [Name in keyof Roles]: ProtocolTypes }>(
  protocol: Protocol<Roles>,
  options: ExploreOptions = {},
): Failure | undefined => {
  const plain = protocol as unknown as Protocol;
  validate(plain);
  demandFields('options', options, ['seed', 'runs', 'replay']);
  const seed = seedText(options.seed ?? 1);
  const runs = whole('runs', options.runs ?? 2_000, 1, Number.MAX_SAFE_INTEGER);
  if (options.replay !== undefined && typeof options.replay !== 'string')
    throw new RangeError('replay: expected a text, such as failure.replay');
  const given = options.replay === undefined ? undefined : parseReplay(options.replay);
  const world = guarded((call) => {
    const subject = { protocol: plain, call };
    return given ? replay(subject, given) : search(subject, seed, runs);
  });
  return world?.broken && failureOf(world);
};

/** Explains why a run in the simulator of `explore` has failed, and which of the learner's roles can be at fault. */
import type { Finding, Place } from '#checkpoint';
import { COMES_TO_REST, Misuse } from '#reference/sim/protocol/broken.ts';
import { openRequestsIn } from '#reference/sim/protocol/search/undecided.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { counted } from '#reference/terminal/printable.ts';
import { roleOf, type Cluster } from './cluster.ts';
import { Breach } from './subject.ts';

/** The grader has its own words for these errors. */
const LEFT_TO_GRADER: readonly unknown[] = ['Unfinished', 'Forbidden', 'NotExported'];

/** What a node calls in place of a global that the grader forbids. */
const OF_HOST: { readonly [global: string]: string } = {
  setTimeout: 'host.setTimer(name, ms)',
  setInterval: 'host.setTimer(name, ms)',
  'Date.now': 'host.now()',
  'new Date()': 'host.now()',
  'Math.random': 'host.random()',
};

/**
 * Describes the use of a forbidden global. The grader's own message mentions effects and arguments, which these nodes
 * do not have.
 */
const forbiddenFinding = (
  { name, message = '' }: Partial<Error>,
  node: string,
): Finding | undefined => {
  if (name !== 'Forbidden') return undefined;
  const global = Object.keys(OF_HOST).find((each) => message.startsWith(`uses ${each}:`));
  if (global === undefined) return undefined;
  return {
    diagnosis: 'misuses-host',
    headline: `The code of ${node} uses ${global}`,
    saw: global,
    expected: OF_HOST[global]!,
    because: 'time and chance are simulated, so that a run can be repeated',
  };
};

/** A law of the lab has thrown, or cannot decide a run. That is no mistake of the learner. */
export class LawDefect extends Error {}

const undecidedText = ({ nodes }: World): string =>
  `a history with ${counted(openRequestsIn(nodes.history), 'open request')} is undecided: ask for fewer at once, or lower openRequestsMax`;

/**
 * Names every role that has taken part, beginning with the role of `node`. No role can be ruled out by replacing it
 * with the reference, because learners design their own messages.
 */
const placeOf = ({ nodes }: World, cluster: Cluster, node: string | undefined): Place => {
  const active = nodes.events.filter(({ what: { on } }) => on === 'receive' || on === 'send');
  const names = [node, ...active.map((event) => event.node)];
  const roles = new Set(names.flatMap((name) => roleOf(cluster, name ?? '') ?? []));
  const [symbol, ...or] = roles.size > 0 ? [...roles] : Object.keys(cluster.roles);
  return { file: cluster.file, symbol: symbol!, ...(or.length > 0 && { or }), isLineUnknown: true };
};

const thrownFinding = (thrown: unknown, node: string): Finding => {
  if (thrown instanceof Misuse) {
    return {
      diagnosis: 'misuses-host',
      headline: `The code of ${node} does what no node may do`,
      saw: `it ${thrown.message}`,
      expected: 'a node as #contracts/protocol.ts describes it',
      because: 'the host cannot carry that out',
    };
  }
  return {
    diagnosis: 'throws',
    headline: `The code of ${node} throws an error`,
    saw: String(thrown).slice(0, 400),
    expected: 'no error',
    because: 'a node must cope with any of its messages, at any moment',
  };
};

/** Returns the finding of a failed run. Throws the error of a task that is not written, and `LawDefect`. */
export const findingOf = (world: World, cluster: Cluster): Finding | undefined => {
  if (world.isUndecided) throw new LawDefect(undecidedText(world));
  if (!world.broken) return undefined;
  const { law, saw = '', cause } = world.broken;
  if (cause instanceof Breach) {
    const { finding } = cause;
    return { place: placeOf(world, cluster, finding.about?.node), ...finding };
  }
  if (law === COMES_TO_REST) {
    return {
      diagnosis: 'endless',
      headline: 'The nodes never come to rest',
      saw,
      expected: 'every exchange of messages ends',
      because: 'nobody has asked for anything new',
      place: placeOf(world, cluster, undefined),
    };
  }
  const { always, invariants, eventually } = world.subject.protocol;
  if (Object.hasOwn({ ...always, ...invariants, ...eventually }, law)) throw new LawDefect(saw);
  const error = Object(cause) as Partial<Error>;
  const { name, stack } = error;
  const { node } = world.nodes.events.at(-1)!;
  const forbidden = forbiddenFinding(error, node);
  if (!forbidden && LEFT_TO_GRADER.includes(name)) throw cause;
  return {
    ...(forbidden ?? thrownFinding(cause, node)),
    place: { file: cluster.file, symbol: roleOf(cluster, node)!, isLineUnknown: true },
    ...(typeof stack === 'string' && { stack }),
  };
};

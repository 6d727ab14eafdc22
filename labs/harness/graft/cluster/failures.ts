/** Describes to the learner the failures that `npm run lab 15 graft` can find in a real Raft cluster. */
import type { Place } from '#checkpoint';
import { logText } from '../../raft-world/describe.ts';
import {
  commandOf,
  sharedLength,
  type Happening,
  type State,
  type Stored,
} from '../../raft-world/run.ts';
import { lostOf, VARIABLES, type Promised } from './promises.ts';
import type { Failure } from './protocol.ts';

/** Returns the place of a function of the stub: its file and its name. */
export const placeOf = (symbol: string): Place => ({
  file: ['request', 'apply'].includes(symbol) ? 'service.ts' : 'raft.ts',
  symbol,
});

export const unusable = ({
  node,
  call,
  saw,
  expected,
  slip,
}: Extract<Happening, { on: 'unusable' }>): Failure => ({
  headline: `${node} returns something that its host cannot use`,
  saw,
  expected,
  because:
    slip?.because ??
    'a function returns one flat list of effects, with the fields that lookup.md lists',
  place: placeOf(call),
});

export const floods = (name: string, to: string, messagesMax: number): Failure => ({
  headline: `${name} floods the network`,
  saw: `more than ${messagesMax} messages to ${to} at once`,
  expected: 'a few messages for each heartbeat and each command',
  because: 'heartbeats wait behind these messages, so followers time out',
  place: placeOf('receive'),
});

/**
 * Formats the variable `lost` of `shown`. If that reads the same as in `other`, both are logs, and the text names the
 * first command that differs.
 */
const textOf = (lost: keyof typeof VARIABLES, shown: Stored, other: Stored): string => {
  const { text } = VARIABLES[lost];
  if (text(shown) !== text(other)) return text(shown);
  const place = sharedLength(shown.log, other.log);
  return `${commandOf(shown.log[place]!)} as the command of entry ${place + 1}`;
};

/** Compares what a server promised before a kill with the file that it found at its restart. */
export const whyNotStored = (
  name: string,
  promised: Promised,
  file: Stored,
): Failure | undefined => {
  const lost = lostOf(promised, file);
  return (
    lost && {
      headline: `${name} has not stored its ${lost}`,
      saw: `it restarts with ${textOf(lost, file, promised)}`,
      expected: `${textOf(lost, promised, file)}, as it promised before the kill`,
      because: VARIABLES[lost].harm,
      place: placeOf(promised.symbol),
    }
  );
};

/** Compares the file of a server with its variables after `start`. */
export const whyNotRestored = (name: string, file: Stored, state: State): Failure | undefined => {
  const lost = lostOf(file, state);
  return (
    lost && {
      headline: `${name} has not restored its ${lost}`,
      saw: `after \`start\` it has ${textOf(lost, state, file)}`,
      expected: `${textOf(lost, file, state)}, as in its file`,
      because: VARIABLES[lost].harm,
      place: placeOf('start'),
    }
  );
};

/**
 * An event that the scenario waits for. `symbol` is the learner's function that should cause it. Without `symbol`, the
 * event depends only on the computer.
 */
export interface Goal {
  readonly what: string;
  readonly symbol?: string;
}

export const stalls = (
  { what, symbol }: Required<Goal>,
  seconds: number,
  servers: readonly { readonly name: string; readonly state: State }[],
): Failure => ({
  headline: `The cluster is stuck: waited ${seconds} s for ${what}`,
  saw: servers
    .map(
      ({ name, state: { role, term, log, commitIndex } }) =>
        `${name}: ${role} of term ${term}, log ${logText(log)}, commitIndex ${commitIndex}`,
    )
    .join('\n'),
  expected: 'progress within a few election timeouts',
  because: 'a majority of the servers is running',
  place: placeOf(symbol),
});

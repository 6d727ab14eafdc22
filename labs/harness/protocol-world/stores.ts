/**
 * Shortens the trace lines in which a node stores its state. A state with several parts is too long to read at each
 * store, so a trace shows only what changes.
 */
import type { Effect } from '#reference/sim/protocol/events.ts';
import { isRecord, tagOf, valueText } from '#reference/sim/protocol/json.ts';
import { diff, type Change } from '#reference/sim/protocol/show/diff.ts';
import type { DescribedEffect } from '#reference/sim/protocol/show/turns.ts';
import { isObject } from '../world/value-text.ts';
import { labText, messageIn, type Line } from './lines.ts';

/** Whether this is the store of an object that holds further objects or lists. */
export const hasParts = (effect: Effect | undefined): effect is Effect & { value: object } =>
  effect?.on === 'store' && isRecord(effect.value) && Object.values(effect.value).some(isObject);

/**
 * `{ended: [c1.1], ...}` if all changes are in this field. A list, and an object that has lost a field, are shown
 * whole. `depth` is the length of the path to `value`.
 */
const partsText = (value: unknown, changes: readonly Change[], depth = 0): string => {
  const isWhole = changes.some(
    ({ path, after }) =>
      path.length === depth || (path.length === depth + 1 && after === undefined),
  );
  if (isWhole || !isRecord(value) || tagOf(value) !== undefined) return valueText(value);
  const byField = Map.groupBy(changes, ({ path }) => path[depth]);
  const fields = Object.keys(value);
  const parts = fields
    .filter((field) => byField.has(field))
    .map((field) => `${field}: ${partsText(value[field], byField.get(field)!, depth + 1)}`);
  return `{${[...parts, ...(parts.length < fields.length ? ['...'] : [])].join(', ')}}`;
};

/** What this store changes on the disk of its node, or undefined if it changes nothing. */
export const storeText = ({
  before,
  value,
}: DescribedEffect & { value: unknown }): string | undefined => {
  const changes = diff(before, value);
  return changes.length > 0 ? partsText(value, changes) : undefined;
};

/** Shortens the line of such a store, and adds its cause: `hill stores {ended: [c1.1], ...} on abort`. */
export const withChangesOnly = (line: Line): Line => {
  const { stored, turn } = line;
  if (!hasParts(stored)) return line;
  const cause = turn!.cause?.on === 'timer' ? 'its timer' : tagOf(messageIn(turn!.cause)?.body);
  const short = `stores ${storeText(stored) ?? 'the same again'}${cause ? ` on ${cause}` : ''}`;
  return { ...line, text: line.text.replace(labText(stored), () => short) };
};

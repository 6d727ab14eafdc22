/**
 * Shortens the trace lines in which a node stores its state. A state with several parts is too long to read at each
 * store, so a trace shows only what changes.
 */
import type { Effect } from '#reference/sim/protocol/events.ts';
import { isRecord, tagOf, valueText } from '#reference/sim/protocol/json.ts';
import { effectText } from '#reference/sim/protocol/show/story.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { isObject } from '../world/value-text.ts';
import { messageIn, type Line } from './lines.ts';

/** Whether this is the store of an object that holds further objects or lists. */
export const hasParts = (effect: Effect | undefined): effect is Effect & { value: object } =>
  effect?.on === 'store' && isRecord(effect.value) && Object.values(effect.value).some(isObject);

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** `{ended: [c1.1], ...}` if only this field differs from the old value. An object that has lost a field is shown whole. */
const changesText = (value: unknown, old: unknown): string => {
  if (!isRecord(value) || !isRecord(old) || tagOf(value) !== undefined) return valueText(value);
  if (Object.keys(old).some((field) => !(field in value))) return valueText(value);
  const fields = Object.keys(value);
  const changes = fields
    .filter((field) => !isSame(value[field], old[field]))
    .map((field) => `${field}: ${changesText(value[field], old[field])}`);
  return `{${[...changes, ...(changes.length < fields.length ? ['...'] : [])].join(', ')}}`;
};

/** What this store changes on the disk of its node, or undefined if it changes nothing. */
export const storeText = (
  { nodes: { events } }: World,
  node: string,
  store: Effect,
): string | undefined => {
  const values = events.flatMap((event) =>
    event.node === node && event.what.on === 'store' ? [event.what] : [],
  );
  const at = values.findIndex((each) => each === store);
  const [old, value] = [values[at - 1]?.value, values[at]!.value];
  return isSame(value, old) ? undefined : changesText(value, old);
};

/** Shortens the line of such a store, and adds its cause: `hill stores {ended: [c1.1], ...} on abort`. */
export const withChangesOnly = (world: World, line: Line): Line => {
  const { stored, turn } = line;
  if (!hasParts(stored)) return line;
  const cause = turn!.cause?.on === 'timer' ? 'its timer' : tagOf(messageIn(turn!.cause)?.body);
  const short = `stores ${storeText(world, turn!.node, stored) ?? 'the same again'}${cause ? ` on ${cause}` : ''}`;
  return { ...line, text: line.text.replace(effectText(stored), () => short) };
};

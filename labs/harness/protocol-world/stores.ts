/** A disk with several parts is too long to be read at each store, so a trace shows only what changes. */
import type { Effect } from '#reference/sim/protocol/events.ts';
import { tagOf, valueText } from '#reference/sim/protocol/json.ts';
import { effectText } from '#reference/sim/protocol/show/story.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { messageIn, type Line } from './lines.ts';

type Parts = { readonly [field: string]: unknown };

const isObject = (value: unknown): value is Parts => typeof value === 'object' && value !== null;

/** Whether this is the store of an object that holds further objects or lists. */
export const hasParts = (effect: Effect | undefined): effect is Effect & { value: Parts } =>
  effect?.on === 'store' &&
  isObject(effect.value) &&
  !Array.isArray(effect.value) &&
  Object.values(effect.value).some(isObject);

/** `{ended: [c1.1], ...}` if only this part differs from the old disk. */
const changesText = (disk: Parts, old: unknown): string => {
  const changes = Object.entries(disk).filter(
    ([field, part]) => !isObject(old) || JSON.stringify(old[field]) !== JSON.stringify(part),
  );
  if (changes.length === 0) return 'the same again';
  if (changes.length === Object.keys(disk).length) return valueText(disk);
  return valueText(Object.fromEntries(changes)).replace(/}$/, ', ...}');
};

/** Shortens the line of such a store, and adds its cause: `hill stores {ended: [c1.1], ...} on abort`. */
export const withChangesOnly = ({ nodes: { events } }: World, line: Line): Line => {
  const { stored, turn } = line;
  if (!hasParts(stored)) return line;
  const stores = events.flatMap(({ node, what }) =>
    node === turn!.node && what.on === 'store' ? [what] : [],
  );
  const old = stores[stores.findIndex((each) => each === stored) - 1]?.value;
  const cause = turn!.cause?.on === 'timer' ? 'its timer' : tagOf(messageIn(turn!.cause)?.body);
  const short = `stores ${changesText(stored.value, old)}${cause ? ` on ${cause}` : ''}`;
  return { ...line, text: line.text.replace(effectText(stored), () => short) };
};

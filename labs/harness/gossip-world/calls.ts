/**
 * Wraps the calls from the simulated network of lab 07 (gossip sync) into a node's gossip code. Whatever the code
 * returns, the simulation gets a list of effects that it can perform. Invalid results are recorded, and so is what the
 * code prints.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { EFFECT_SLIPS, slipOfItem } from '../world/effect-slips.ts';
import { textOf, whileHearing } from '../world/hearing.ts';
import { valueText } from '../world/value-text.ts';

/** The callbacks through which the simulation learns what happened in a call. */
export interface Notes {
  /** Receives a text that the code printed, and returns the line that is shown for it. */
  printed(text: string): string;
  /**
   * Reports a function that returned no valid list of effects. `reason` completes "returned ...", and `timer` names the
   * timer of an invalid effect.
   */
  unusable(call: string, reason: string, timer?: string): void;
  /** Replaces DIDs and record ids in a text with the names of nodes and entries. */
  named(text: string): string;
}

/** Printed values are shown on one line if that line has at most this many characters. */
const ONE_LINE_MAX = 90;

const isText = (value: unknown): boolean => typeof value === 'string';
const isDid = (value: unknown): boolean =>
  typeof value === 'string' && value.startsWith('did:key:');
const isRecord = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && isText(Reflect.get(value, 'id'));
const isIterable = (value: unknown): value is Iterable<unknown> =>
  typeof value === 'object' && value !== null && Symbol.iterator in value;

type Field = readonly [name: string, isRight: (value: unknown) => boolean, expected: string];

const PEER: Field = ['peer', isDid, 'the DID of a peer'];
const MESSAGE: Field = ['message', (value) => value !== undefined, 'a message'];
const RECORD: Field = ['record', isRecord, 'an entry'];

/** The fields that each kind of effect must have. */
const FIELDS: { readonly [Kind in Effect['effect']]: readonly Field[] } = {
  store: [RECORD],
  deliver: [RECORD],
  forget: [['id', isText, 'the id of an entry']],
  send: [PEER, MESSAGE],
  broadcast: [
    ['peers', (value) => isIterable(value) && [...value].every(isDid), 'a list of DIDs'],
    MESSAGE,
  ],
  schedule: [
    ['timer', isText, 'the name of a timer'],
    [
      'delayMs',
      (value) => typeof value === 'number' && !Number.isNaN(value),
      'a number of milliseconds',
    ],
  ],
  log: [],
};

/** Why an effect cannot be performed, as what follows "returned"; undefined if it can. */
const whyUnusable = (effect: unknown): string | undefined => {
  const slip = slipOfItem(effect);
  if (slip) return slip.returned;
  if (typeof effect !== 'object' || effect === null) {
    return `${valueText(effect)} inside the list of effects`;
  }
  const kind: unknown = Reflect.get(effect, 'effect');
  if (typeof kind !== 'string' || !Object.hasOwn(FIELDS, kind)) {
    return `an effect whose \`effect\` is ${valueText(kind)}; expected ${Object.keys(FIELDS).join(', ')}`;
  }
  for (const [name, isRight, expected] of FIELDS[kind as Effect['effect']]) {
    const value: unknown = Reflect.get(effect, name);
    if (isRight(value)) continue;
    return `a \`${kind}\` effect whose \`${name}\` is ${valueText(value)}; expected ${expected}`;
  }
  return undefined;
};

/** The functions that answer with effects. */
const CALLS = ['start', 'publish', 'import', 'joined', 'left', 'receive', 'elapsed'] as const;

/** Stands in for the knowledge of a gossip that has none. */
const NOTHING = { count: 0, has: () => false, clock: () => new Map() } as unknown as Knowledge;

export const watchCalls = (create: () => Gossip, notes: Notes): Gossip => {
  const { named } = notes;
  const onPrint = (values: readonly unknown[]): string => {
    const line = named(textOf(values, Number.POSITIVE_INFINITY));
    const text = line.length <= ONE_LINE_MAX ? line : named(textOf(values, ONE_LINE_MAX));
    return notes.printed(text);
  };
  const gossip = whileHearing<Gossip | undefined>(onPrint, create);
  if (gossip?.knowledge === undefined) {
    const what = gossip === undefined ? 'nothing' : 'a gossip without `knowledge`';
    notes.unusable('create', `${what}; it must return what \`Gossip\` lists`);
  }

  /** The effects that can be performed; the first that cannot is noted. */
  const usable = (call: string, returned: unknown): readonly Effect[] => {
    if (!isIterable(returned)) {
      const other = `${valueText(returned)} instead of a list of effects`;
      notes.unusable(call, returned === undefined ? EFFECT_SLIPS.noList.returned : other);
      return [];
    }
    const effects = Array.isArray(returned) ? (returned as readonly unknown[]) : [...returned];
    for (const effect of effects) {
      const reason = whyUnusable(effect);
      if (reason === undefined) continue;
      const timer: unknown = Reflect.get(new Object(effect), 'timer');
      notes.unusable(call, reason, typeof timer === 'string' ? timer : undefined);
      return effects.filter((each) => whyUnusable(each) === undefined) as Effect[];
    }
    return effects as Effect[];
  };

  const watched = (call: (typeof CALLS)[number]) =>
    ((...given: never[]) =>
      whileHearing(onPrint, () => {
        const act = gossip?.[call] as unknown as (...given: never[]) => unknown;
        if (typeof act === 'function') return usable(call, act.apply(gossip, given));
        notes.unusable('create', `a gossip without the function \`${call}\``);
        return [];
      })) as never;

  return {
    get knowledge() {
      return gossip?.knowledge ?? NOTHING;
    },
    waiting: () => gossip?.waiting() ?? { records: 0, missing: [] },
    restore: (record, depth) => gossip?.restore(record, depth),
    start: watched('start'),
    publish: watched('publish'),
    import: watched('import'),
    joined: watched('joined'),
    left: watched('left'),
    receive: watched('receive'),
    elapsed: watched('elapsed'),
  };
};

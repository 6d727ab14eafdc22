/**
 * Checks that a value from the learner's code of lab 15 (Raft) has the form that the contract gives it. Extra fields
 * are allowed.
 */
import { EFFECT_SLIPS, slipOfItem, type EffectSlip } from '../world/effect-slips.ts';
import { valueText } from '../world/value-text.ts';

/** A wrong value, and the path to it: `.message.term`. */
export interface Misfit {
  readonly path: string;
  readonly saw: string;
  readonly expected: string;
  readonly slip?: EffectSlip;
}

export type Form = (value: unknown) => Misfit | undefined;

const satisfying =
  (expected: string, isRight: (value: unknown) => boolean): Form =>
  (value) =>
    isRight(value) ? undefined : { path: '', saw: valueText(value), expected };

const oneOf = (names: readonly unknown[]): Form =>
  satisfying(`one of ${names.join(', ')}`, (value) => names.includes(value));
const orNull =
  (form: Form): Form =>
  (value) => {
    const misfit = value === null ? undefined : form(value);
    return misfit?.path === '' ? { ...misfit, expected: `${misfit.expected}, or null` } : misfit;
  };

const count = satisfying(
  'a whole number, 0 or more',
  (value) => Number.isInteger(value) && Number(value) >= 0,
);
const number = satisfying('a number', (value) => typeof value === 'number' && !Number.isNaN(value));
const flag = satisfying('true or false', (value) => typeof value === 'boolean');
const text = satisfying('a string', (value) => typeof value === 'string');
const anyList = satisfying('a list', Array.isArray);
const anyObject = satisfying(
  'an object',
  (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
);

const list =
  (form: Form): Form =>
  (value) => {
    if (!Array.isArray(value)) return anyList(value);
    const place = value.findIndex((item) => form(item));
    const misfit = place < 0 ? undefined : form(value[place]);
    return misfit && { ...misfit, path: `[${place}]${misfit.path}` };
  };

const object =
  (fields: Readonly<Record<string, Form>>): Form =>
  (value) => {
    if (anyObject(value)) return anyObject(value);
    for (const name in fields) {
      const misfit = fields[name]!((value as Record<string, unknown>)[name]);
      if (misfit) return { ...misfit, path: `.${name}${misfit.path}` };
    }
    return undefined;
  };

/** The field `key` says which of the forms applies. */
const union = (
  key: string,
  forms: Readonly<Record<string, Form>>,
  kinds = oneOf(Object.keys(forms)),
): Form => {
  const tagged = object({ [key]: kinds });
  const byKind = new Map(Object.entries(forms));
  return (value) => tagged(value) ?? byKind.get((value as Record<string, string>)[key]!)?.(value);
};

const command = orNull(object({ client: text, serial: count, operation: anyObject }));
const log = list(object({ term: count, command }));
const PERSISTENT = { currentTerm: count, votedFor: orNull(text), log };

/** The messages of figure 2 in the Raft paper. A learner may add others, as for a pre-vote. */
export const MESSAGES = {
  RequestVote: object({ term: count, candidateId: text, lastLogIndex: count, lastLogTerm: count }),
  RequestVoteReply: object({ term: count, voteGranted: flag }),
  AppendEntries: object({
    term: count,
    prevLogIndex: count,
    prevLogTerm: count,
    entries: log,
    leaderCommit: count,
  }),
  AppendEntriesReply: object({ term: count, success: flag, matchIndex: number }),
};

export const statusForm: Form = object({
  ...PERSISTENT,
  role: oneOf(['follower', 'candidate', 'leader']),
  commitIndex: count,
});

/**
 * The form of a list of effects. If a common TypeScript mistake has spoiled the list or an item, the `Misfit` names
 * that mistake.
 */
const effectList = (effect: Form): Form => {
  const items = list((item) => {
    const [misfit, slip] = [effect(item), slipOfItem(item)];
    return misfit && slip ? { ...misfit, expected: 'an effect', slip } : misfit;
  });
  return (value) => {
    const misfit = items(value);
    return misfit && value === undefined ? { ...misfit, slip: EFFECT_SLIPS.noList } : misfit;
  };
};

export const effectsForm = (servers: readonly string[]): Form =>
  effectList(
    union('effect', {
      store: object({ state: object(PERSISTENT) }),
      send: object({ peer: oneOf(servers), message: union('type', MESSAGES, text) }),
      schedule: object({ timer: text, delayMs: number }),
      apply: object({ index: count, command }),
      answer: object({
        client: text,
        serial: count,
        result: object({ ok: flag, balance: number }),
      }),
    }),
  );

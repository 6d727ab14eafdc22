/**
 * Recognises common TypeScript mistakes that spoil a learner's list of effects. For each, it describes what the code
 * returned, and the likely cause.
 */

export interface EffectSlip {
  /** The words that follow "returned". */
  readonly returned: string;
  readonly because: string;
}

export const EFFECT_SLIPS = {
  nested: {
    returned: 'a list inside the list of effects',
    because: 'probably `...` is missing before a list, or `map` should be `flatMap`',
  },
  noEffect: {
    returned: 'undefined inside the list of effects',
    because: 'probably `return` is missing in a helper, or in a callback with braces',
  },
  noList: {
    returned: 'undefined instead of a list of effects',
    because: 'probably `return` is missing on one path; to do nothing, write `return []`',
  },
} as const satisfies Record<string, EffectSlip>;

/** The slip that one item of a list of effects shows, if any. */
export const slipOfItem = (item: unknown): EffectSlip | undefined => {
  if (Array.isArray(item)) return EFFECT_SLIPS.nested;
  return item === undefined ? EFFECT_SLIPS.noEffect : undefined;
};

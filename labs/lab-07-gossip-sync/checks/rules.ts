/**
 * The seven rules of check 07.11 (a Byzantine peer) of lab 07 (gossip sync), as step 4 of the lab page names them, and
 * the diagnoses that show a rule to be broken. Each input of that check tests one rule.
 */
import type { Finding } from '#checkpoint';

export const RULES = {
  valid: 'only valid entries enter',
  counted: 'refusals are counted',
  harmless: 'lies cost no valid entry',
  bounded: 'waiting is bounded',
  retries: 'retries wait',
  pulls: 'pulls end',
  orphans: 'orphans are dropped',
} as const;

export type RuleKey = keyof typeof RULES;

type Diagnoses = { readonly [Key in RuleKey]?: readonly string[] };

/** The diagnoses that show a broken rule, in whichever run they appear. */
const IN_ANY_RUN: Diagnoses = {
  valid: ['took-what-is-not-genuine', 'stored-what-does-not-fit'],
  counted: ['refusal-not-counted'],
  harmless: ['refuses-what-is-genuine', 'one-refusal-spoils-all'],
  bounded: ['waits-without-bound'],
  retries: ['asks-for-what-came'],
  pulls: ['pulls-without-end'],
  orphans: ['waits-for-the-refused', 'waits-for-the-unfit'],
};

/** Diagnoses with several possible causes. They count only in a run that was made to try the rule. */
const IN_ITS_OWN_RUN: Diagnoses = {
  harmless: ['stores-other-entries', 'dropped-on-arrival', 'drops-what-waits'],
  retries: ['endless-talk'],
  pulls: ['asks-in-vain'],
  orphans: ['asks-in-vain', 'waits-for-ever'],
};

/** Whether a finding shows that the rule with this name is broken. `isTried` says whether the run was made for it. */
export const isRuleBroken = (name: string, { diagnosis }: Finding, isTried: boolean): boolean => {
  const key = (Object.keys(RULES) as RuleKey[]).find((each) => RULES[each] === name)!;
  const lists = [IN_ANY_RUN[key], isTried ? IN_ITS_OWN_RUN[key] : undefined];
  return lists.some((list) => list?.includes(diagnosis));
};

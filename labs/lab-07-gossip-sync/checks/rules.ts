/** The seven rules of 07.11, as step 4 of the lab page names them. Each lie and each scene of that check tries one. */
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

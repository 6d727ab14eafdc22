/** Finds statuses in the text of the sources, also those that are in no exported list. */
import { readdirSync } from 'node:fs';
import { textOf } from '#test/support/text.ts';

const WORD = "'[a-z][a-z0-9_]*'";
const UNION = `${WORD}(?:\\s*\\|\\s*${WORD})*`;

/** Code that raises a status, and types that name a status. */
const RAISED = new RegExp(
  [
    `\\b(?:refused?|refusal|Fault|NodeError|Flaw|Halt|problem|because|hangUp)\\(\\s*${WORD}`,
    `\\b(?:status|ambiguous): ${UNION}`,
    `\\bRefused<${UNION}`,
    `\\btype \\w+Status =[^;]*`,
  ].join('|'),
  'g',
);

/** A status can also be chosen first and raised later. Most have an underscore, and few other words do. */
const WITH_UNDERSCORE = /'[a-z][a-z0-9]*(?:_[a-z0-9]+)+'/g;

const LOGGED = new RegExp(`\\b(?:log|warn|tell)(?:\\?\\.)?\\((?:\\s*${WORD},){1,2}`, 'g');

/** The labs have statuses of their own for checks. A command of the labs refuses in these two ways only. */
const RAISED_BY_LABS = new RegExp(`\\bFault\\(\\s*${WORD}|\\bok: false,\\s*status: ${WORD}`, 'g');

const LIST = /^export const (\w*(?:STATUSES|_EVENTS|_CODES|_REASONS|ABSTENTIONS)) = \[/gm;

const sourcesIn = (folder: string): string =>
  readdirSync(new URL(`../../../${folder}`, import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts') && !/^labs\/(?:mine\/|lab-)/.test(path))
    .map(textOf)
    .join('\n');

/** The quoted words in all matches of a pattern, each once, in the order of the text. */
export const wordsAt = (pattern: RegExp, text: string): string[] => [
  ...new Set(
    (text.match(pattern) ?? [])
      .flatMap((found) => found.match(new RegExp(WORD, 'g')) ?? [])
      .map((word) => word.slice(1, -1)),
  ),
];

export const scanSources = () => {
  const reference = sourcesIn('reference');
  return {
    /** The names of the exported lists. */
    lists: [...reference.matchAll(LIST)].map(([, name = '']) => name),
    raised: [...wordsAt(RAISED, reference), ...wordsAt(RAISED_BY_LABS, sourcesIn('labs'))],
    withUnderscore: wordsAt(WITH_UNDERSCORE, reference),
    logged: wordsAt(LOGGED, reference),
  };
};

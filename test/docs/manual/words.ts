import type { OptionSpec } from '#reference/terminal/words.ts';
import { code, wordsOf } from './page.ts';

/**
 * The words of a command. Those in `named` get no meaning, because the page explains them elsewhere or their help is
 * enough. `command` is what stands between `npm run` and `help`.
 */
export const shortWordsOf = (command: string, words: OptionSpec, named: string): string => {
  const entries = Object.entries(words);
  const isNamed = ([word]: (typeof entries)[number]): boolean => named.split(' ').includes(word);
  const explained = wordsOf(Object.fromEntries(entries.filter((each) => !isNamed(each))));
  const names = entries.filter(isNamed).map(([word]) => code(word));
  return `${explained}\n\n${code(`npm run ${command} help`)} also explains these words:\n${names.join(', ')}.`;
};

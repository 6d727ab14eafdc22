/** The books at a terminal: `verify`, `export`, `import`. */
import { accepted } from '#contracts/outcome.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { counted } from '#reference/terminal/text.ts';
import type { Spoken, Vocabulary } from '#reference/terminal/words.ts';
import { ask } from '../ask.ts';
import type { Home } from '../home/home.ts';
import { question, show, subcommand } from '../subcommand.ts';
import { refuseLasting, writeExport } from './target.ts';

export const verify = question({
  summary: 'checks all stored records and balances again',
  method: 'ledger.verify',
  print: ({ records }) => [
    `${counted(records, 'record', 'records')}: every id, signature, verdict and balance as stored`,
  ],
});

const onlyCurrency: Vocabulary = {
  currency: { value: 'NAME', summary: 'only the ledger of this currency', byDefault: 'all' },
};

const runExport = async (home: Home, spoken: Spoken): Promise<number> => {
  const file = spoken.rest[0];
  if (file !== undefined) await refuseLasting(file);
  const answer = await ask(home, 'ledger.export', { currency: spoken.values.get('currency') });
  if (!answer.ok || (file === undefined && spoken.values.has('json'))) {
    return show(answer, spoken);
  }
  const text = answer.value.map((line) => `${line}\n`).join('');
  if (file === undefined) {
    process.stdout.write(text);
    return EXIT.ok;
  }
  await writeExport(file, text);
  return show(accepted({ file, records: answer.value.length }), spoken, (written) => [
    `${counted(written.records, 'record', 'records')} to ${written.file}`,
  ]);
};

export const exportRecords = subcommand({
  usage: '[FILE]',
  summary: 'writes the records of the books, one per line',
  restMax: 1,
  words: onlyCurrency,
  run: runExport,
});

export const importRecords = subcommand({
  usage: 'FILE',
  summary: 'checks and stores the records of an export',
  restMin: 1,
  restMax: 1,
  words: onlyCurrency,
  run: async (home, spoken) => (await import('./import.ts')).runImport(home, spoken),
});

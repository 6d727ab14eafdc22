/** The commands `node verify`, `node export` and `node import`, which check, write out and read in a node's records. */
import { accepted } from '#contracts/outcome.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { checkOutput, textKind, writeOutput } from '#reference/host/output-file.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { counted } from '#reference/terminal/text.ts';
import type { ParsedArgs, OptionSpec } from '#reference/terminal/words.ts';
import { question, show, subcommand } from '../subcommand.ts';

export const verify = question({
  summary: 'checks all stored records and balances again',
  method: 'ledger.verify',
  print: ({ records }) => [
    `${counted(records, 'record', 'records')}: every id, signature, verdict and balance as stored`,
  ],
});

const onlyCurrency: OptionSpec = {
  currency: { value: 'NAME', summary: 'only the ledger of this currency', byDefault: 'all' },
};

const EXPORT = textKind('an export of the books', /^\{"author":"did:key:\w+","body":/);

const runExport = async (home: Home, args: ParsedArgs): Promise<number> => {
  const file = args.rest[0];
  if (file !== undefined) checkOutput(file, EXPORT);
  const answer = await ask(home, 'ledger.export', { currency: args.values.get('currency') });
  if (!answer.ok || (file === undefined && args.values.has('json'))) {
    return show(answer, args);
  }
  const text = answer.value.map((line) => `${line}\n`).join('');
  if (file === undefined) {
    process.stdout.write(text);
    return EXIT.ok;
  }
  const replaced = writeOutput(file, EXPORT, text);
  return show(accepted({ file, records: answer.value.length, replaced }), args, (written) => [
    `${counted(written.records, 'record', 'records')} to ${written.file}`,
    ...replacedLinesOf(written),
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
  run: async (home, args) => (await import('./import.ts')).runImport(home, args),
});

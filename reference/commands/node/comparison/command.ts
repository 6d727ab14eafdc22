/** The command `node compare`: shows which entries this node or its peers lack, and why. */
import { ask } from '#reference/daemon/ask.ts';
import { dataWords } from '#reference/daemon/home/home.ts';
import { terminalColumns } from '#reference/terminal/fitted.ts';
import { show, subcommand } from '../subcommand.ts';
import { comparisonLines } from './printing.ts';

export const compare = subcommand({
  summary: 'shows who lacks which entries, and why',
  usage: '[WHO]',
  restMax: 1,
  words: {
    entry: {
      value: 'ENTRY',
      summary: 'explains one entry, by its id or as AUTHOR#SEQUENCE, such as ann#3',
    },
    currency: { value: 'NAME', summary: 'compares only this currency' },
    topic: {
      value: 'TOPIC',
      summary: 'compares only this topic',
      byDefault: 'the ledgers and the council',
    },
    all: { summary: 'shows every author and every finding' },
  },
  async run(home, args) {
    const { values, rest } = args;
    const answer = await ask(home, 'network.compare', {
      peer: rest[0],
      entry: values.get('entry'),
      topic: values.get('topic'),
      currency: values.get('currency'),
    });
    const layout = { isWhole: values.has('all'), columns: terminalColumns() };
    return show(answer, args, (comparison) => [
      ...comparisonLines(comparison, layout),
      ...(dataWords(home) !== '' && comparison.findings.some((each) => each.commandThere !== null)
        ? ['', 'The other node may need its own "data DIR".']
        : []),
    ]);
  },
});

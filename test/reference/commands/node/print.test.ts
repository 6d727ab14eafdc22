/** Tables as a terminal shows them. */
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { peopleTable } from '#reference/commands/node/people-table.ts';
import { explained, fittedMessage } from '#reference/terminal/fitted.ts';
import { allPrintable, table } from '#reference/terminal/text.ts';
import { commandsHere, asWritten } from '#reference/terminal/commands-here.ts';
import { readWords } from '#reference/terminal/words.ts';

const DID = 'did:key:z6MkpTHR8VNsBxYAAWHut2Geadd9jSwuBV8xRoAnwWsdvktH';
const ROWS = [
  ['anna', '+12.00', '100.60', DID],
  ['bert', '-12.00', '100.00', ''],
];
const shown = (terminalWidth?: number): string[] =>
  table(['account', 'balance', 'may owe', 'did'], ROWS, terminalWidth).map(
    stripVTControlCharacters,
  );

describe('a table', () => {
  it('has a line for each row where there is room, or no terminal', () => {
    const lines = [
      'account  balance  may owe  did',
      `anna      +12.00   100.60  ${DID}`,
      'bert      -12.00   100.00',
    ];
    expect(shown()).toEqual(lines);
    expect(shown(lines[1]!.length)).toEqual(lines);
  });

  it('goes on in the next line where the terminal ends, and cuts no cell', () => {
    const lines = [
      'account  balance  may owe',
      '  did',
      'anna      +12.00   100.60',
      `  ${DID}`,
      'bert      -12.00   100.00',
    ];
    expect(shown(80)).toEqual(lines);
    expect(shown(25)).toEqual(lines);
    expect(shown(24).slice(0, 2)).toEqual(['account  balance', '  may owe']);
  });

  it('is aligned for names of wide letters, accents of their own and emoji', () => {
    const names = ['李小龍', 'Zoe\u0308', '👩‍🔬 Ada'];
    const lines = table(
      ['account', 'did'],
      names.map((name) => [name, 'x']),
    );
    expect(lines.slice(1)).toEqual(['李小龍   x', 'Zoe\u0308      x', '👩‍🔬 Ada   x']);
  });
});

describe('a table of people', () => {
  it.each([
    [Infinity, `anna     ${DID}`],
    [40, 'anna     ...wWsdvktH'],
    [19, 'anna'],
  ])('has one line for a row in %d columns', (width, line) => {
    expect(peopleTable(['account', 'did'], [['anna', DID]], width).slice(1)).toEqual([line]);
  });

  it('shows where two DIDs with the same end differ', () => {
    const rows = [DID, DID.replace('RoAn', 'RoBn')].map((did) => ['...wWsdvktH', did] as const);
    expect(peopleTable(['account', 'did'], rows, 20).join()).toMatch(/\.AnwWsdvktH.*\.BnwWsdvktH/);
  });
});

it('a name that is written from right to left leaves the rest of its line in place, and can be copied', () => {
  const [name] = allPrintable(['אבי']);
  expect(`${name} -18.75`).toBe('\u200Eאבי\u200E -18.75');
  expect(readWords([name], {}, 1).rest).toEqual(['אבי']);
});

it('a help stands in two columns, or below each other on a narrow terminal, and cuts no word', () => {
  const say = (columns: number) =>
    explained('pay TO AMOUNT', 'you received a service from TO', 14, columns);
  expect(say(Infinity)).toEqual(['  pay TO AMOUNT   you received a service from TO']);
  expect(say(44)).toEqual(['  pay TO AMOUNT   you received a service', `${' '.repeat(18)}from TO`]);
  expect(say(30)).toEqual(['  pay TO AMOUNT', '    you received a service', '    from TO']);
});

it('a message is broken at spaces, and no command in it is broken', () => {
  const refund = 'npm run node pay "Zoë O\'Brien" 1.00 hours';
  const message = `1.50 of 2.50 hours is given back, see "npm run node history". The rest: ${refund}`;
  expect(fittedMessage(message, 40).split('\n')).toEqual([
    '1.50 of 2.50 hours is given back, see',
    '"npm run node history". The rest:',
    refund,
  ]);
  expect(fittedMessage(message, Infinity)).toBe(message);
});

describe('a command in a message', () => {
  const message = 'see "npm run node history", or type: npm run -s lab 07';

  it('stays as it is in a clone', () => {
    expect(commandsHere(message)).toBe(message);
    expect(asWritten(message)).toBe(message);
  });

  it('is named as it is typed in a project without the scripts of the kit', () => {
    const npx = 'npx murmuration-kit';
    expect(commandsHere(message, npx)).toBe(
      'see "npx murmuration-kit node history", or type: npx murmuration-kit lab 07',
    );
    expect(commandsHere('npm run build', npx)).toBe('npm run build');
    const memo = 'npm run node, the workshop';
    expect(commandsHere(`"npm run node pay": ${asWritten(memo, npx)}`, npx)).toBe(
      `"npx murmuration-kit node pay": ${memo}`,
    );
  });

  it('is not broken, however it begins', () => {
    const command = 'npx murmuration-kit node pay Zoe 1.00 hours';
    expect(fittedMessage(`To give back the rest: ${command}`, 40).split('\n')).toEqual([
      'To give back the rest:',
      command,
    ]);
  });
});

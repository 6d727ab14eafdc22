/** `npm run sim history` with the example of the chapter on Raft, and with what its hints advise. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { verdictLines } from '#reference/commands/sim/history/report.ts';
import { sim } from '#reference/commands/sim/sim.ts';
import { checkKeys, parseJepsenHistory } from '#reference/library/linearizability.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { inProcessOf, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';

const section = textOf('modules/16-replicated-log.md').split('### Check a history of your own')[1];
const [example, printed] = [...section.matchAll(/```text\n(.*?)```/gs)].map(([, text]) => text);

const check = (text, ...words) => {
  const file = join(temporary(), 'my history.txt');
  writeFileSync(file, text);
  return inProcessOf({ node: sim, reportFailure })('history', file, ...words);
};
const write = (value) => `0 :invoke :write ${value}\n0 :ok :write ${value}\n`;
const read = (value) => `1 :invoke :read nil\n1 :ok :read ${value}\n`;

it('prints what the chapter shows, also for the UTF-16 that PowerShell saves', async () => {
  for (const text of [example, Buffer.from(`\uFEFF${example}`, 'utf16le')]) {
    expect(await check(text)).toEqual({ code: 1, out: expect.stringContaining(printed), err: '' });
  }
  const swapped = example.replaceAll(/(?<=:ok +:read +\[7 )\d/g, (seen) => `${3 - Number(seen)}`);
  expect((await check(swapped)).code).toBe(0);
});

it('has each verdict in its JSON and its exit code', async () => {
  const json = async (text, ...words) => {
    const { code, out } = await check(text, 'json', ...words);
    return { code, ...JSON.parse(out) };
  };
  expect(await json(write(1))).toMatchObject({ code: 0, ok: true, verdict: 'linearizable' });
  expect(await json(example)).toMatchObject({
    code: 1,
    ok: false,
    counts: { keys: 2, ok: 3, failed: 1, unknown: 1, nemesis: 0, skippedLines: 0 },
    key: '7',
    culprit: { client: 2, input: { kind: 'read' }, line: 9, response: { output: 1, line: 10 } },
  });
  expect(await json(example, 'steps', '1')).toMatchObject({
    code: 2,
    ok: false,
    undecidedKeys: ['7'],
  });
  expect(await json(example.slice(0, -2))).toMatchObject({
    code: 64,
    reason: expect.stringContaining('Line 10'),
  });
});

it.each([write(1) + read('nil'), read(0) + write(1)])(
  'advises the words that explain %j',
  async (text) => {
    const { code, out } = await check(text);
    const words = /add "(.*)"/.exec(out)![1].split(' ');
    expect([code, (await check(text, ...words)).code]).toEqual([1, 0]);
  },
);

it('shows the write that a stale read saw and the one that replaced it, however old they are', async () => {
  const text = write(3) + write(1) + write(2) + read(2).repeat(50) + read(1) + write(4);
  const { around } = JSON.parse((await check(text, 'json')).out);
  expect(around.map(({ line }) => line)).toEqual([3, 5, 101, 103, 105, 107]);
});

it.each([40, 80])('fits %i columns, and prints no control character of the file', (columns) => {
  const history = parseJepsenHistory(write(`"${'long '.repeat(50)}"`) + read(':a\u0007'));
  const text = verdictLines(history, checkKeys(history.model, history.keys), 1, columns).join('\n');
  expect(text).toContain('read -> :a?');
  expect(text.split('\n').filter((line) => stringWidth(line) > columns)).toEqual([]);
});

it('draws the violation, and replaces that page when the history is right', async () => {
  const page = join(temporary(), 'page.html');
  const wrongRows = async (text) => {
    await check(text, 'html', 'to', page);
    const packed = /id="takes">([^<]*)/.exec(readFileSync(page, 'utf8'))![1];
    const [{ drawings }] = JSON.parse(inflateRawSync(Buffer.from(packed, 'base64')).toString());
    return drawings[0].rows.filter(({ wrong }) => wrong);
  };
  expect(await wrongRows(example)).toMatchObject([
    { time: 'line 10', states: [{ tone: 'pending' }, null, { isWrong: true }] },
  ]);
  expect(await wrongRows(write(1))).toEqual([]);
});

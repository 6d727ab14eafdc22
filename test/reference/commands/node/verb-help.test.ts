/** `help` after the verb of a subcommand explains that verb. */
import { expect, it } from 'vitest';
import { council } from '#reference/commands/node/council/commands.ts';
import { helpOfVerb } from '#reference/commands/node/help.ts';
import { inProcess } from '#test/support/command.ts';

it.each([
  ['council vote help', /^npm run node council vote ID\n.*anyway +accepts the risk/s],
  ['council propose help', /^ {2}replace OLD by NEW$/m],
  ['council propose help data ./alice', /^ {2}currency NAME /m],
  ['trust set help', /^npm run node trust set WHO SCORE\n/],
])('%s needs no node', async (typed, expected) => {
  const { code, out } = await inProcess(...typed.split(' '));
  expect(out).toMatch(expected);
  expect(code).toBe(0);
});

it.each([
  'propose currency help',
  'export help',
  'verify help',
  'propose reason help',
  'status data help',
  'ponder help',
])('council %s asks for no help', (typed) => {
  expect(helpOfVerb('council', council, typed.split(' '))).toBeUndefined();
});

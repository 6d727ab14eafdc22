/** The diagnosis at the end of the chapter on gossip, typed on three real nodes. */
import { afterAll, expect, it } from 'vitest';
import { found, inOneLine, type Cooperative } from '#test/docs/manual/worked.ts';
import { textOf } from '#test/support/text.ts';

const section = /^## A Diagnosis on Three Real Nodes$.*?(?=^## )/ms.exec(
  textOf('modules/08-network-and-gossip.md'),
)[0];
const typed = [...section.matchAll(/^ {4}npm run node (.+) data \.\/(\w+)$/gm)];
const [, shown, question] = /^```text\n(\$ npm run node (.+?) data .*?)```/ms.exec(section);

const comparable = (text) =>
  inOneLine(text.trim())
    .replaceAll(/\d+ s ago/g, 'AGE')
    .replaceAll(/\b[0-9a-f]{8}\b/g, 'ID');

let coop: Cooperative;
afterAll(() => coop.close());

it('prints what the chapter shows, and its remedy brings the payment', async () => {
  coop = await found();
  const { directory } = JSON.parse(await coop.must('alice', 'init json')).result;
  await coop.must('charlie', `join "${directory}/network.json"`);
  for (const who of ['alice', 'bob', 'charlie']) await coop.start(who);
  const type = async (lines) => {
    for (const [, command, who] of lines) await coop.must(who, command);
  };
  const answerOf = (who, command) => expect.poll(() => coop.must(who, command));

  await type(typed.slice(0, 1));
  await answerOf('alice', 'compare currency kWh').toContain('same records as bob and charlie');
  await type(typed.slice(1, 5));
  await answerOf('charlie', 'history').toContain('+1.00');
  await answerOf('alice', question).toMatch(/no link with charlie.*bob does not subscribe/s);
  await coop.show('alice', question);
  expect(comparable(coop.block())).toBe(comparable(shown));

  await type(typed.slice(5, 6));
  await answerOf('charlie', typed[6][1]).toContain('is stored on this node, and has reached bob');
  expect(await coop.must('alice', question)).toContain('no link: this node');
});

/** Two stewards: the running node of one says that the other's proposal needs a vote, and with which command. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, inProcess, resultOf, start, temporary } from '#test/support/command.ts';

const root = temporary();
const ask = (who: string, ...words: readonly string[]) =>
  inProcess(...words, 'data', join(root, who));

const startNode = async (who: string, ...words: readonly string[]) => {
  const node = start([
    'node',
    'start',
    'data',
    join(root, who),
    'host',
    '127.0.0.1',
    'alone',
    ...words,
  ]);
  const [, address] = await node.said(/listening at (\S+)/);
  return { ...node, address: address! };
};

afterAll(cleanUp);

it('a steward is asked for a vote, with the command', async () => {
  const [ben, eve] = await Promise.all(
    ['ben', 'eve'].map(
      async (who) => resultOf<{ did: string }>(await ask(who, 'init', 'json')).did,
    ),
  );
  resultOf(
    await ask(
      'anna',
      'init',
      'network',
      'garden',
      'name',
      'anna',
      'members',
      `ben=${ben}`,
      'stewards',
      'anna,ben',
      'json',
    ),
  );
  resultOf(await ask('ben', 'join', join(root, 'anna', 'network.json'), 'json'));
  const anna = await startNode('anna');
  const bens = await startNode('ben', 'peers', anna.address);
  await bens.said(/linked with anna/);
  const { id } = resultOf<{ id: string }>(
    await ask('anna', 'council', 'propose', 'member', eve!, 'name', 'Eve', 'json'),
  );
  const toVote = `npm run node council vote ${id.slice(0, 16)} data ${join(root, 'ben')}`;
  const [, said] = await bens.said(/anna proposes: Eve joins, .* To vote: (.*)/);
  expect(said).toBe(toVote);
  expect((await ask('anna', 'council', 'status')).out).toMatch(/waits for the vote of ben$/m);
  expect((await ask('ben', 'council', 'vote', id)).out).toMatch(/voted for .*Eve joins/);
  await anna.said(/ben voted for a proposal/);
  await anna.said(/Eve is a member now \(certificate 1\)/);
  await anna.said(/the stewards decided \(certificate 2\): Eve may owe 100\.00 hours/);
});

/** The first page of the manual lists the files of a real node. */
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { homeAt } from '#reference/daemon/home/home.ts';
import { cleanUp, inProcess, start, temporary } from '#test/support/command.ts';
import { codesIn, rowsUnder } from './page.ts';

afterAll(cleanUp);

it('the data directory of a running node has these files and modes', async () => {
  const data = join(temporary(), 'alice');
  await inProcess('init', 'network', 'coop', 'name', 'alice', 'data', data);
  const words = 'node start alone host 127.0.0.1 transport webtransport data'.split(' ');
  await start([...words, data]).said(/Ctrl-C/);
  for (const topic of ['board:a', 'board:b']) await inProcess('open', topic, 'data', data);

  const there = readdirSync(data).map((name) => {
    const stats = statSync(join(data, name));
    return `${name}${stats.isDirectory() ? '/' : ''} 0${(stats.mode & 0o777).toString(8)}`;
  });
  const listed = rowsUnder('manual.md', 'The data directory').flatMap(([names = '', , mode]) =>
    codesIn(names).map((name) => `${name} ${mode}`),
  );
  const whileRestoring = `${basename(homeAt(data).restoringPath)} 0600`;
  expect(listed.sort()).toEqual([...there, whileRestoring].sort());
});

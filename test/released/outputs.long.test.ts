/** A script that writes the same file every week goes on working after an upgrade. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { cleanUp, launch, run, temporary } from '#test/support/command.ts';
import { releasedWords, upTo, VERSIONS } from '#test/support/released.ts';

afterAll(cleanUp);

const OUTPUTS = {
  '5a07bab': ['node export', 'swarm 10 seed 1 svg'],
  ca7307d: [
    'node backup',
    'node council export',
    'node balances file',
    'node history semicolon file',
    'sim seed 1 entries 3 html to',
    'swarm 10 seed 1 world regions svg',
    'swarm 4 seed 1 compare svg',
    'swarm 10 seed 1 metrics',
    'swarm 10 seed 1 otlp',
    'swarm 10 seed 1 page',
    'swarm 10 seed 1 audit 1 proof',
  ],
  '9d15d83': [],
  '80a13833': [],
  a9b2fc60: ['node invite address 127.0.0.1:7001 file'],
};
const BOB = 'did:key:z6MkiTBz1ymuepAQ4HEHYSF1H8quG5GLVVQR3djdX3mDooWp';

describe.each(VERSIONS)('a file that %s wrote', (version) => {
  it.each(upTo(version, OUTPUTS))('is replaced by %s', async (typed) => {
    const program = await releasedWords(version);
    const released = (...words: readonly string[]) =>
      launch(process.execPath, [...program, ...words]).ended;
    const folder = temporary();
    const file = join(folder, 'output');
    const data = typed.startsWith('node') ? ['data', join(folder, 'home')] : [];
    if (data.length > 0) {
      await released(
        'node',
        'init',
        'network',
        'corner',
        'name',
        'alice',
        'members',
        `bob=${BOB}`,
        ...data,
      );
      await released('node', 'pay', 'bob', '1', ...data);
    }
    const words = [...typed.split(' '), file, ...data];
    expect(await released(...words)).toMatchObject({ code: 0 });
    expect(statSync(file).size).toBeGreaterThan(0);
    expect(await run(words)).toMatchObject({ code: 0 });
  });
});

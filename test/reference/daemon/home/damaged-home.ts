/** A real home with four payments, and a disk that changes bytes of its store. */
import { cpSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { wordsToRun } from '#start/built.mjs';
import { inProcess, launch, resultOf, temporary } from '#test/support/command.ts';

/** The home, a copy of it, and the largest file of its store that has an ending. */
export const paidHome = async () => {
  const root = temporary();
  const [home, backup] = [join(root, 'home'), join(root, 'backup')];
  const { did } = resultOf<{ did: string }>(await inProcess('init', 'json', 'data', temporary()));
  await inProcess('init', 'network', 'coop', 'name', 'ann', 'members', `ben=${did}`, 'data', home);
  // What was paid before the last opening is in a table, the rest in the log.
  for (let payment = 0; payment < 4; payment++) {
    resultOf(await inProcess('pay', 'ben', '1', 'json', 'data', home));
  }
  cpSync(home, backup, { recursive: true });
  const fileIn = (ending: string) => {
    const store = join(backup, 'store');
    const files = readdirSync(store)
      .filter((name) => name.endsWith(ending))
      .map((name) => ({ name, bytes: statSync(join(store, name)).size }));
    return files.sort((one, other) => other.bytes - one.bytes)[0]!;
  };
  return { home, backup, fileIn };
};

/** Changes at most so many bytes of a file, one at a time, and opens the home after each. Returns what went wrong. */
export const changeBytes = async (ending: string, countMax: number) => {
  const { home, backup, fileIn } = await paidHome();
  const { name, bytes } = fileIn(ending);
  expect(bytes).toBeGreaterThan(500);
  const spoiler = wordsToRun('test/support/spoiler.ts');
  const step = Math.max(1, Math.ceil(bytes / countMax));
  const wrong: string[] = [];
  let next = step >> 1;
  while (next < bytes) {
    const words = [...spoiler, home, backup, name, String(next), String(step)];
    const { out, err } = await launch(process.execPath, words).ended;
    const tried = [...out.matchAll(/^(\d+) (.*)$/gm)];
    wrong.push(...tried.filter(([, , fault]) => fault !== '').map(([line]) => line));
    const last = Number(tried.at(-1)?.[1] ?? Number.NaN);
    if (Number.isNaN(last)) throw new Error(`nothing was tried from byte ${next} on: ${err}`);
    next = last + step;
  }
  return wrong;
};

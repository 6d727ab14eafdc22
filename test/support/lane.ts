/** A small cooperative of stopped nodes that exchange files: ines is its steward, otto and pia are members. */
import { join } from 'node:path';
import { inProcess, resultOf, temporary, type Ran } from './command.ts';

export const foundLane = async (limits = 'baseline 10 cap 20') => {
  const folder = temporary();
  const at = (name: string) => join(folder, name);
  const run = (who: string, command: string, ...more: string[]): Promise<Ran> =>
    inProcess(...command.split(' '), ...more, 'data', at(who));
  const must = async (who: string, command: string, ...more: string[]) => {
    const { code, out, err } = await run(who, command, ...more);
    if (code !== 0) throw new Error(`${who}: ${command} ended with ${code}: ${out}${err}`);
    return out;
  };
  const result = async <Result>(who: string, command: string) =>
    resultOf<Result>(await run(who, command, 'json'));
  const key = async (who: string) => (await result<{ did: string }>(who, 'init')).did;
  const enter = (who: string) => must(who, 'join', at('ines/network.json'));
  let files = 0;
  const exported = async (who: string) => {
    const file = at(`${(files += 1)}.jsonl`);
    await must(who, 'export', file);
    return file;
  };

  const members = `otto=${await key('otto')},pia=${await key('pia')}`;
  await must('ines', `init network lane name ines members ${members} ${limits}`);
  await enter('otto');
  await enter('pia');

  return {
    at,
    run,
    must,
    result,
    key,
    enter,
    exported,
    /** Gives the records of one node to others. */
    async carry(from: string, ...others: string[]) {
      const file = await exported(from);
      for (const to of others) await must(to, 'import', file);
    },
    /** Restores a backup of a member into a second directory, which signs too. */
    async copy(who: string, to: string) {
      await must(who, 'backup', at(`${to}.backup`));
      await must(to, 'restore', at(`${to}.backup`));
      await must(to, 'claim anyway');
    },
    pay: async (who: string, words: string) =>
      (await result<{ id: string }>(who, `pay ${words}`)).id,
    /** The column `may owe` on the steward's node. */
    async mayOwe(name: string, currency = 'hours') {
      type Rows = { name: string; limit: string }[];
      const { accounts, idle } = await result<{ accounts: Rows; idle: Rows }>(
        'ines',
        `balances ${currency}`,
      );
      return [...accounts, ...idle].find((each) => each.name === name)?.limit;
    },
  };
};
export type Lane = Awaited<ReturnType<typeof foundLane>>;

/** The words of the printed commands that begin like this, without a data directory. */
export const advisedIn = (text: string, beginning: string): string[] =>
  [...text.matchAll(/npm run node (.*?)(?= data |"|$)/gm)]
    .map(([, words]) => words!)
    .filter((words) => words.startsWith(beginning));

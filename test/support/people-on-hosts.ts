/** A person who types commands on a host of `namespaces.ts`, and runs a node there without mDNS. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { temporary, within, type Started } from './command.ts';
import type { Machine } from './namespaces.ts';

export const personAt = (machine: Machine, name: string, program: readonly string[]) => {
  const home = join(temporary(), name);
  const begin = (...words: string[]) =>
    machine.launch(process.execPath, [...program, 'node', ...words, 'data', home]);
  const type = async (line: string, ...more: string[]) => {
    const { code, out, err } = await within(line, begin(...line.split(' '), ...more).ended);
    expect(code, `${name}: ${line}: ${err}`).toBe(0);
    return out.trim();
  };
  let node: Started;
  return {
    name,
    home,
    type,
    node: () => node,
    async start(...words: string[]) {
      node = begin('start', 'alone', ...words);
      await node.said(/listening at/);
    },
    /** The different balances of all accounts. */
    async balances() {
      const { accounts } = JSON.parse(await type('balances json')).result;
      return new Set(accounts.map(({ balance }) => Number(balance)));
    },
  };
};

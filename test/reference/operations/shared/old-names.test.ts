/** Names of released versions go on working: typed, over JSON-RPC, and towards a node that knows no newer ones. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openOffline } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { cleanUp, inProcess, refusal, temporary } from '#test/support/command.ts';

const home = temporary();

beforeAll(
  async () => void (await inProcess('init', 'network', 'coop', 'name', 'anna', 'data', home)),
);
afterAll(cleanUp);

describe('an old name', () => {
  it.each([['status'], ['status', 'json'], ['verify'], ['vote', 'ab'], ['ponder'], ['help'], []])(
    'consensus %s is council %s',
    async (...words) => {
      const now = await inProcess('council', ...words, 'data', home);
      expect(now.out + now.err).not.toBe('');
      expect(await inProcess('consensus', ...words, 'data', home)).toEqual(now);
    },
  );

  it('typed wrongly leads to the new one', async () => {
    const answer = await inProcess('conensus', 'status');
    expect(answer).toEqual(refusal(64, 'usage', /did you mean "council"\?/));
  });

  it('is not in the help', async () => {
    const { out } = await inProcess('help');
    expect(out).toMatch(/^ {2}council status/m);
    expect(out).not.toMatch(/consensus/);
  });

  it.each([
    ['consensus.status', 'council.status', {}],
    ['consensus.propose', 'council.propose', { kind: 'stewards', stewards: ['nobody'], quorum: 1 }],
    ['consensus.vote', 'council.vote', { id: 'ab' }],
    ['consensus.export', 'council.export', {}],
    ['ledger.transfer', 'ledger.pay', { to: 'anna', amount: '1' }],
  ])('of a method, %s, is %s', async (old, current, params) => {
    const node = await openOffline(homeAt(home), referenceLayers, readSettings());
    try {
      const now = await runMethod(node, current, params);
      expect(now).not.toMatchObject({ status: 'method_unknown' });
      expect(await runMethod(node, old, params)).toEqual(now);
    } finally {
      await node.stop();
    }
  });
});

it('a node that was started before an update is asked by the names that it knows', async () => {
  const asked: unknown[] = [];
  const older = createServer((request, response) => {
    let body = '';
    request.on('data', (part) => (body += String(part)));
    request.on('end', () => {
      const { method, params } = JSON.parse(body) as { readonly [name: string]: unknown };
      asked.push([method, params]);
      const results: { readonly [method: string]: object } = {
        'ledger.transfer': {
          id: 'ab'.repeat(32),
          to: 'bob',
          amount: '1.00',
          currency: 'hours',
          peers: 0,
        },
        'network.status': {
          name: 'anna',
          network: { name: 'coop', id: 'ab' },
          cut: [],
          counters: {},
        },
      };
      const result = results[String(method)];
      const error = {
        code: -32_601,
        message: 'no such method',
        data: { status: 'method_unknown' },
      };
      response.end(JSON.stringify({ jsonrpc: '2.0', id: 1, ...(result ? { result } : { error }) }));
    });
  });
  await new Promise<void>((resolve) => older.listen(0, '127.0.0.1', resolve));
  try {
    const { port } = older.address() as AddressInfo;
    const control = { address: `127.0.0.1:${port}`, token: 't'.repeat(43), pid: process.pid };
    const directory = temporary();
    writeFileSync(join(directory, 'control.json'), JSON.stringify(control));
    expect(await inProcess('pay', 'bob', '1', 'data', directory)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^you paid bob 1.00 hours;/) as unknown,
    });
    const params = { to: 'bob', amount: '1' };
    expect(asked).toEqual([
      ['ledger.pay', params],
      ['ledger.transfer', params],
    ]);
    expect(await inProcess('verify', 'data', directory)).toEqual(
      refusal(1, 'method_unknown', /of an earlier version/),
    );
    expect(asked).toHaveLength(3);
    // Its status has no field for what is wrong with a home.
    expect(await inProcess('status', 'data', directory)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^name +anna\nnetwork +coop, ab\n$/) as unknown,
    });
  } finally {
    older.close();
    older.closeAllConnections();
  }
});

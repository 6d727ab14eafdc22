/**
 * Admitting a newcomer as people do it, with real processes: two stewards found a cooperative, somebody joins
 * who may owe nothing, is granted something by a proposal and two votes, pays; and who comes later recomputes.
 */
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  start,
  temporary,
  until,
  type Ran,
} from '#test/support/command.ts';

const root = temporary();
const homeOf = (name: string): string => join(root, name);
const ask = (who: string, ...words: readonly string[]): Promise<Ran> =>
  inProcess(...words, 'data', homeOf(who));

const startNode = async (who: string, peers: readonly string[]): Promise<string> => {
  const words = [
    'host',
    '127.0.0.1',
    'alone',
    ...(peers.length > 0 ? ['peers', peers.join()] : []),
  ];
  const started = start(['node', 'start', 'data', homeOf(who), 'json', ...words]);
  return (await started.said(/"address":"([^"]+)"/))[1]!;
};

const balanceOf = async (at: string, who: string): Promise<string | undefined> => {
  const { accounts } = resultOf<{ accounts: { name: string; balance: string }[] }>(
    await ask(at, 'balances', 'json'),
  );
  return accounts.find(({ name }) => name === who)?.balance;
};

afterAll(cleanUp);

describe('a newcomer', () => {
  it('is admitted by a proposal and two votes, pays, and is believed by who comes later', async () => {
    const dids = new Map<string, string>();
    for (const who of ['ben', 'dana', 'late']) {
      const { did } = resultOf<{ did: string }>(await ask(who, 'init', 'json'));
      dids.set(who, did);
    }
    resultOf(
      await ask(
        'anna',
        'init',
        'network',
        'garden',
        'name',
        'anna',
        'members',
        `ben=${dids.get('ben')},late=${dids.get('late')}`,
        'stewards',
        'anna,ben',
        'json',
      ),
    );
    for (const who of ['ben', 'dana', 'late']) {
      resultOf(await ask(who, 'join', join(homeOf('anna'), 'network.json'), 'json'));
    }
    for (const words of [
      ['propose', 'checkpoint'],
      ['vote', 'abc'],
    ]) {
      expect(await ask('anna', 'council', ...words)).toEqual(
        refusal(1, 'node_not_running', /npm run node start data/),
      );
    }
    const anna = await startNode('anna', []);
    const peers = [anna, await startNode('ben', [anna])];
    await startNode('dana', peers);
    const dana = dids.get('dana')!;

    expect(await ask('dana', 'pay', 'anna', '5', 'hours')).toEqual(
      refusal(
        1,
        'over_limit',
        /you may owe 0.00 at most. No admission .* Ask a steward to type .*propose member did:key:\w+ name NAME/,
      ),
    );
    expect(await ask('dana', 'council', 'propose', 'grant', dana)).toEqual(
      refusal(1, 'not_a_steward', /stewards now: anna, ben\n/),
    );
    const wrong: readonly (readonly [readonly string[], string, RegExp])[] = [
      [['nobody'], 'person_unknown', /got "nobody"/],
      [['did:key:z6MkNoKey'], 'person_unknown', /whole DID/],
      [[dana, 'stones'], 'currency_unknown', /expected one of hours/],
      [[dana, 'baseline', '20', 'cap', '10'], 'decision_invalid', /baseline of 20 hours is above the cap of 10: raise it with "cap AMOUNT"/], // prettier-ignore
      [[dana, 'baseline', '-20'], 'amount_malformed', /baseline: expected an amount/],
      [[dana, 'cap', '1.234'], 'amount_malformed', /cap: expected an amount/],
      [[dana, 'baseline', '0', 'cap', '0'], 'decision_invalid', /a cap of 0 lends nothing/],
      [[`${dana},${dana}`], 'person_twice', /named twice/],
    ];
    for (const [words, status, reason] of wrong) {
      expect(await ask('anna', 'council', 'propose', 'grant', ...words)).toEqual(
        refusal(1, status, reason),
      );
    }

    const proposed = await ask(
      'anna',
      'council',
      'propose',
      'grant',
      dana,
      'baseline',
      '20',
      'cap',
      '30',
      'until',
      '50',
    );
    expect(proposed.out).toMatch(
      /may owe 20\.00 hours, at most 30\.00, up to record 50.*\nyou voted for it/,
    );
    const id = await until('the proposal to reach ben', async () => {
      const { open } = resultOf<{ open: { id: string; abstention: { why: string } }[] }>(
        await ask('ben', 'council', 'status', 'json'),
      );
      expect(open.every(({ abstention }) => abstention.why === 'needs_a_person')).toBe(true);
      return open[0]?.id;
    });
    expect(proposed.out).toContain(
      `it takes 2 votes: the other stewards type "npm run node council vote ${id.slice(0, 16)}"`,
    );
    const wayToVote = 'to vote for one: npm run node council vote ID';
    expect((await ask('anna', 'council', 'status')).out).not.toContain(wayToVote);
    expect((await ask('ben', 'council', 'status')).out).toContain(wayToVote);
    expect((await ask('ben', 'council', 'vote', id)).out).toContain('voted for');
    const last = await until(
      'the certificate',
      async () =>
        resultOf<{ last: { id: string; certificate: string } | null }>(
          await ask('ben', 'council', 'status', 'json'),
        ).last ?? undefined,
    );
    expect(last.id).toBe(id);
    expect(await ask('ben', 'council', 'vote', id.slice(0, 8))).toEqual(
      refusal(1, 'proposal_not_open', /has enough votes already: it is certificate 1/),
    );
    await until('the certificate to reach dana', async () => {
      const { out } = await ask('dana', 'council', 'status');
      return /certified +1\n[^]*last +grant: .*may owe 20\.00 hours/.test(out) ? true : undefined;
    });
    expect((await ask('dana', 'pay', 'anna', '15', 'hours')).code).toBe(0);
    expect((await ask('dana', 'pay', 'ben', '5', 'hours')).code).toBe(0);
    expect(await ask('dana', 'pay', 'anna', '1', 'hours')).toEqual(
      refusal(1, 'over_limit', /would be -21.00; you may owe 20.00/),
    );
    await until('the payments to reach anna', async () => (await balanceOf('anna', 'ben')) && true);
    // The beginning of a DID is enough for whoever is a member, however that came about.
    const { entries } = resultOf<{ entries: { certificate: string | null }[] }>(
      await ask('anna', 'history', dana.slice(0, 24), 'json'),
    );
    expect(entries.map(({ certificate }) => certificate)).toEqual([last.certificate, null]);

    await startNode('late', peers);
    await until(
      'the latecomer to hold it all',
      async () => (await balanceOf('late', 'ben')) && true,
    );
    expect(await balanceOf('late', 'anna')).toBe('+15.00');
    for (const who of ['late', 'dana', 'anna']) expect((await ask(who, 'verify')).code).toBe(0);
    // The exports of both nodes must give the same output of `council verify`.
    const files = await Promise.all(
      ['late', 'anna'].map(async (who) => {
        const file = join(root, `${who}.export`);
        expect((await ask(who, 'council', 'export', file)).code).toBe(0);
        return file;
      }),
    );
    const verified = await ask('late', 'council', 'verify', files[1]!);
    expect(verified.out).toMatch(/^ *1 +grant +2 +[0-9a-f]{64}$/m);
    expect((await ask('anna', 'council', 'verify', files[0]!)).out).toBe(verified.out);
  });
});

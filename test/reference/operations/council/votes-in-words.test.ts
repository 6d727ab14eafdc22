/** A proposal says in names and amounts what it does, and the ledger then does what it said. */
import { describe, expect, it } from 'vitest';
import { newsOf } from '#reference/daemon/serving/news.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { createCalls } from '#reference/operations/council/calls.ts';
import { gist } from '#reference/operations/council/gist.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf } from '#test/support/clusters.ts';
import { village } from '../keys-village.ts';

const strangers = Array.from({ length: 7 }, (_, seed) =>
  createSigner(new Uint8Array(32).fill(seed)),
);
const deciding = ({ id }) => ({ kind: 'checkpoint', deciding: [id] });
const choiceIn = (text) => text.split('decide a fork: ')[1];

describe('a fork', () => {
  it('is told to the voter with its whole branches, and the balances follow', async () => {
    const { ann, ben, cleo, dan, must, sign, spread, propose, agree, notices } = await village(2);
    const before = sign(undefined, dan, 9);
    const [toBen, toCleo] = [sign(before, ben, 3), sign(before, cleo, 2)];
    const later = [sign(toBen, ben, 4), sign(toCleo, dan, 1)];
    await spread(before, toBen, toCleo, ...later);
    const effect =
      "emil's 2.00 hours to cleo and 1.00 hours to dan count; emil's 7.00 hours to ben (2 payments) does not";
    const [{ choices }] = await must(ben, 'ledger.conflicts');
    expect(choices).toContainEqual({ id: toCleo.id, memo: null, effect });

    const { id, gist: proposed } = await propose(deciding(toCleo));
    expect(choiceIn(proposed)).toBe(effect);
    expect(createCalls(ben)()).toEqual([expect.stringContaining(effect)]);
    expect((await must(ben, 'council.status')).open).toMatchObject([{ gist: proposed }]);
    expect(notices(ben)).toEqual([
      `A proposal of ann waits for your vote as a steward: ${proposed}.`,
      expect.stringMatching(/^emil signed two entries .* For now, emil's /),
    ]);

    await must(ben, 'council.vote', { id });
    await agree();
    const balances = [ben, cleo, dan].map(({ did }) => ann.balances(TOPIC).get(did) ?? 0n);
    expect(balances).toEqual([0n, 200n, 1_000n]);
    expect(await must(ben, 'ledger.conflicts')).toMatchObject([{ effect, choices: [] }]);
    expect((await must(ben, 'council.status')).last.gist).toBe(proposed);
  });

  it.each([0, 1])(
    'leaves only the losing branch in quarantine, if entry %i wins',
    async (index) => {
      const { ann, ben, cleo, must, sign, spread, propose } = await village();
      const rivals = [sign(undefined, ben, 3), sign(undefined, cleo, 2)];
      const next = rivals.map((each) => sign(each, ann, 1));
      await spread(...rivals, ...next);
      await propose(deciding(rivals[index]));
      const { items, count } = await must(ben, 'ledger.quarantine.list');
      expect(items.map(({ id }) => id).sort()).toEqual(
        [rivals[1 - index].id, next[1 - index].id].sort(),
      );
      expect(count).toBe(2);
      const { id } = next[index];
      expect((await must(ben, 'ledger.quarantine.get', { id })).detail).toMatch(/^it counts now/);
      expect(await must(ben, 'ledger.quarantine.release', { id })).toMatchObject({ released: id });
    },
  );

  it('leaves a forgery in quarantine that has the id of the chosen entry', async () => {
    const { ann, ben, cleo, sign, spread, propose } = await village();
    const [chosen, lost] = [sign(undefined, cleo, 2), sign(undefined, ben, 3)];
    await spread({ ...chosen, signature: lost.signature }, chosen, lost);
    await propose(deciding(chosen));
    const items = ann.quarantine.list().map(({ id, proven }) => [id, proven]);
    expect(Object.fromEntries(items)).toEqual({ [chosen.id]: false, [lost.id]: true });
    expect(items).toHaveLength(2);
  });

  it('is printed by the running node of a payee', async () => {
    const { ben, cleo, sign, spread } = await village();
    const lines = [];
    ben.watch((event) => lines.push(newsOf(ben, event)));
    await spread(sign(undefined, cleo, 2), sign(undefined, ben, 3));
    expect(lines).toContainEqual(expect.stringMatching(/In a fork, .*3\.00 hours to ben/));
  });

  it('is not told again by the checkpoints after its decision', async () => {
    const { ben, cleo, sign, spread, propose } = await village();
    const chosen = sign(undefined, cleo, 2);
    await spread(sign(undefined, ben, 3), chosen);
    await propose(deciding(chosen));
    await spread(sign(chosen, ben, 1));
    expect((await propose({ kind: 'checkpoint' })).gist).toMatch(/^make payments final \(.*\)$/);
  });

  it('names the reader first among many payees, and adds up the rest', async () => {
    const { ann, ben, sign, spread, propose } = await village();
    const lost = [];
    for (const payee of [...strangers, ann])
      lost.push(sign(lost.at(-1), payee, payee === ann ? 1 : 5));
    const chosen = sign(undefined, ben, 2);
    await spread(...lost, chosen);
    expect((await propose(deciding(chosen))).gist).toMatch(
      /; emil's 1\.00 hours to ann, 5\.00 .* and 20\.00 hours to 4 others do not$/,
    );
  });

  it('promises nothing about an entry above the limit, nor beyond the next fork', async () => {
    const { ben, cleo, dan, sign, spread, propose } = await village();
    const chosen = sign(undefined, cleo, 2);
    const tooMuch = sign(chosen, cleo, 900);
    const second = [sign(tooMuch, dan, 4), sign(tooMuch, dan, 5)];
    await spread(sign(undefined, ben, 3), chosen, tooMuch, ...second);
    expect(choiceIn((await propose(deciding(chosen))).gist)).toBe(
      "emil's 2.00 hours to cleo counts; emil's 900.00 hours to cleo and 3.00 hours to ben do not; a later fork of emil stays undecided",
    );
    expect(choiceIn((await propose(deciding(second[1]))).gist)).toBe(
      "emil's 5.00 hours to dan counts; emil's 4.00 hours to dan does not",
    );
  });

  it('of two equal payments says that one counts', async () => {
    const { ben, sign, spread, propose } = await village();
    const twins = [1, 2].map((timestamp) => sign(undefined, ben, 4, { timestamp }));
    await spread(...twins);
    expect(choiceIn((await propose(deciding(twins[1]))).gist)).toBe(
      `emil signed 4.00 hours to ben twice, and only the branch of entry ${twins[1].id.slice(0, 8)} counts`,
    );
  });

  it('with three branches has all three payments', async () => {
    const { ann, ben, cleo, dan, must, sign, spread } = await village();
    await spread(...[ben, cleo, dan].map((payee) => sign(undefined, payee, 1)));
    const [{ effect }, other] = await must(ann, 'ledger.conflicts');
    expect([effect.match(/ben|cleo|dan/g).sort(), other]).toEqual([
      ['ben', 'cleo', 'dan'],
      undefined,
    ]);
  });

  it('that is a freeze warns that the key would pay again', async () => {
    const { cluster, ann, ben, emil, sign, spread, agree, propose } = await village();
    await answerOf(cluster, emil.freeze());
    await agree();
    const [twin] = ann.conflicts(TOPIC)[0].records;
    await spread(sign(twin, ben, 90));
    expect(choiceIn((await propose(deciding(twin))).gist)).toBe(
      "emil's 90.00 hours to ben counts; the frozen key of emil can pay again, also for a thief",
    );
  });
});

describe('other proposals', () => {
  it('name everybody who gets credit', async () => {
    const { ann, ben, cleo, dan, emil } = await village();
    const grants = [ann, ben, cleo, dan, emil].map(({ did }) => ({
      account: did,
      currency: 'hours',
      baseline: did === emil.did ? 90_000 : 100,
      cap: 90_000,
      untilSequence: Number.MAX_SAFE_INTEGER,
    }));
    expect(gist(ann, { kind: 'grant', grants })).toBe(
      'ann, ben, cleo, dan may owe 1.00 hours, at most 900.00 each; emil may owe 900.00 hours, at most 900.00',
    );
  });

  it('name the stewards who come and go, before and after the vote', async () => {
    const { ben, must, propose, agree } = await village(2);
    const { id, gist: text } = await propose({
      kind: 'stewards',
      stewards: ['ann', 'cleo'],
      quorum: 2,
    });
    expect(text).toMatch(/; new: cleo; no longer a steward: ben$/);
    await must(ben, 'council.vote', { id });
    await agree();
    expect((await must(ben, 'council.status')).last.gist).toBe(text);
  });

  it('say what a replacement moves, and that it is for good', async () => {
    const { ben, fresh, sign, spread, propose } = await village(2);
    await spread(sign(undefined, ben, 6));
    await propose({ kind: 'replace', replaces: 'emil', account: fresh.did });
    expect(createCalls(ben)()).toEqual([
      expect.stringMatching(
        /the balance of -6\.00 hours move to the key with the fingerprint \w{12}, and this cannot be undone/,
      ),
    ]);
  });
});

/** Founding a cooperative of any size: what its document holds, and who is read from which list. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { contentLayer, publicKeyOf } from '#reference/daemon/home/key-and-genesis.ts';
import { networkText, readNetwork } from '#reference/node/genesis.ts';
import { encodeDid } from '#reference/layers/records/did.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { cleanUp, inProcess, refusal, resultOf, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** Each is made once: a key takes most of a millisecond. */
const dids: Did[] = [];
const didOf = (index: number): Did =>
  (dids[index] ??= createSigner(createHash('sha256').update(`founding ${index}`).digest()).did);

const FOUNDER = didOf(0);

/** `member1=did:key:...` and so on, for a cooperative of so many with its founder. */
const others = (count: number): string[] =>
  Array.from({ length: count - 1 }, (_, index) => `member${index + 1}=${didOf(index + 1)}`);

const found = (count: number): Genesis =>
  foundNetwork(FOUNDER, 'corner', new Map([['members', others(count).join(',')]]), publicKeyOf);

describe('a founding document', () => {
  it('is read with one decoding for each member, however often it names them', () => {
    const decoded: string[] = [];
    readNetwork(Buffer.from(networkText(found(50))), contentLayer(), (did) => {
      decoded.push(did);
      return publicKeyOf(did);
    });
    expect(decoded.toSorted()).toEqual(Array.from({ length: 50 }, (_, i) => didOf(i)).toSorted());
  });

  it.each([
    [20, 20 * 19],
    [70, 70 * 69],
    [71, 2 * 70],
    [1_500, 2 * 1_499],
    [2_000, 0],
  ])('of %d members states trust %d times, and is read again', (count, edges) => {
    const genesis = found(count);
    const text = networkText(genesis);
    expect([genesis.grants.length, genesis.trust.length]).toEqual([count, edges]);
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(CONTENT_BYTES_MAX);
    expect(readNetwork(Buffer.from(text), contentLayer(), publicKeyOf).genesis).toEqual(genesis);
  });

  it('of 71 members lets the first steward vouch for everybody', () => {
    const { trust, stewards } = found(71);
    expect(stewards).toEqual([FOUNDER]);
    expect(trust.every(({ from, to }) => (from === FOUNDER) !== (to === FOUNDER))).toBe(true);
    expect(new Set(trust.map(({ from, to }) => `${from} ${to}`)).size).toBe(140);
  });

  it('refuses members that it has no room for, and says how the others join', () => {
    expect(() => found(4_500)).toThrow(
      /room for about 3\d00, got 4500.*certificates of up to 128 grants: npm run node council propose grant/,
    );
  });
});

describe('members of a file', () => {
  const root = temporary();
  const [ben, cem] = [didOf(1), didOf(2)];
  const fileOf = (text: string | Buffer): string => {
    const file = join(root, 'members.csv');
    writeFileSync(file, text);
    return file;
  };
  let homes = 0;
  const init = async (...words: readonly string[]) => {
    const home = join(root, `home-${homes++}`);
    const ran = await inProcess('init', 'network', 'corner', ...words, 'data', home, 'json');
    return { home, ran };
  };

  it.each([
    ['lines', `ben=${ben}\ncem=${cem}\n`],
    ['a table of Excel', `\uFEFFName;DID\r\nben;${ben}\r\n\r\n cem ; ${cem} ;\r\n`],
    [
      'a table with a title and more columns',
      `Members, 2026\n\nSince,DID,Names\n2024,${ben},ben\r\n2025,${cem},cem\r`,
      'warning: these columns are not read: "since"\n',
    ],
    ['tabs and quotes', `ben\t"${ben}"\n"cem"\t${cem}`],
    ['commas and spaces', `\n  ben , ${ben}  \n\n  cem = ${cem}\n\n`],
    ['text of Windows', Buffer.from(`\uFEFFben\t${ben}\r\ncem\t${cem}\r\n`, 'utf16le')],
  ])('as %s', async (_, text, warning = '') => {
    const { home, ran } = await init('name', 'ann', 'members', fileOf(text));
    expect(ran.err).toBe(warning);
    const { did } = resultOf<{ did: Did }>({ ...ran, err: '' });
    const { names } = JSON.parse(readFileSync(join(home, 'network.json'), 'utf8')) as Genesis;
    expect(names).toEqual({ ann: did, ben, cem });
  });

  it.each([
    [`ben,${ben}\n\ncem\n`, /members: line 3: expected name=did:key.*, got cem/],
    [`ben,${ben}\ncem,${cem.slice(0, -1)}\n`, /members: line 2: cem: expected 56 characters/],
    [`ben,${ben}\nben,${cem}\n`, /members: line 2: ben: ben is named twice/],
    [`ben,${ben}\nb:n,${cem}\n`, /members: line 2: expected letters, .*, got ":" in "b:n"/],
    [`Jörg,${ben}\nJorg,${cem}\n`, /members: line 2: "Jorg" looks like "Jörg"/],
    [`ben,${ben}\ncem,${encodeDid(new Uint8Array(32))}\n`, /members: line 2: cem: nobody can have/],
    ['\n', /members: the file .* lists nobody/],
    ['name;did\r\n;\r\n', /members: the file .* lists nobody/],
    [`name,did\nben,${ben}\ncem,\n`, /members: line 3: the DID is missing/],
    [`ben,${ben}\nname,did\ncem,${cem}\n`, /members: line 1 stands above the heading/],
    [`ben,${ben},x@example.org\n`, /members: line 1: expected name=did:key/],
  ])('%j is refused with its line', async (text, sentence) => {
    const { home, ran } = await init('members', fileOf(text));
    expect(JSON.parse(ran.err || ran.out)).toMatchObject({
      status: 'usage',
      reason: expect.stringMatching(sentence),
    });
    expect(existsSync(join(home, 'network.json'))).toBe(false);
  });

  it('that is typed and empty founds a cooperative of one, with a warning', async () => {
    const { ran } = await init('members', '');
    expect(ran).toMatchObject({ code: 0, err: expect.stringContaining('"members" lists nobody') });
  });

  it('may name the founder, who is called so then', async () => {
    const home = join(root, 'founder');
    const { did } = resultOf<{ did: Did }>(await inProcess('init', 'data', home, 'json'));
    const file = fileOf(`ann,${did}\nben,${ben}\n`);
    resultOf(await inProcess('init', 'network', 'c', 'members', file, 'data', home, 'json'));
    const { names } = JSON.parse(readFileSync(join(home, 'network.json'), 'utf8')) as Genesis;
    expect(names).toEqual({ ann: did, ben });
  });

  it('that is not there is refused, and no key is made', async () => {
    const home = join(root, 'none');
    const file = join(root, 'missing.csv');
    const ran = await inProcess('init', 'network', 'c', 'members', file, 'data', home);
    expect(ran).toEqual(refusal(64, 'usage', /members: the file .*missing\.csv cannot be read/));
    expect(existsSync(home)).toBe(false);
  });

  it('may have 2 000 lines: founding, joining and balances work', async () => {
    const { home, ran } = await init('name', 'ann', 'members', fileOf(others(2_000).join('\n')));
    resultOf(ran);
    const joiner = join(root, 'joiner');
    const joined = await inProcess('join', join(home, 'network.json'), 'data', joiner, 'json');
    expect(resultOf(joined)).toMatchObject({ name: 'corner', you: null });
    const balances = await inProcess('balances', 'data', joiner, 'json');
    expect(resultOf(balances)).toMatchObject({ sum: '0.00' });
    const asked = await inProcess('trust', 'of', 'member1999', 'data', home, 'json');
    expect(resultOf(asked)).toMatchObject([{ name: 'member1999', score: 0, class: 'Known' }]);
  });
});

describe('real names and several currencies', () => {
  const home = join(temporary(), 'home');
  const words = [
    'network',
    'Coop',
    'name',
    'Jörg',
    'members',
    `Zoe\u0308=${didOf(1)},李=${didOf(2)}`,
    'currency',
    'hours,€',
    'decimals',
    '2,0',
    'baseline',
    '10.5,20',
    'data',
    home,
  ];

  it('are in the network from the first day, and network.json is read by released versions', async () => {
    const { did, network } = resultOf<{ did: Did; network: string }>(
      await inProcess('init', ...words, 'json'),
    );
    const genesis = JSON.parse(readFileSync(join(home, 'network.json'), 'utf8')) as Genesis;
    expect(genesis.names).toEqual({ Jorg: did, Zoe: didOf(1) });
    expect(genesis.currencies).toEqual([
      { name: 'hours', decimals: 2 },
      { name: 'eur', decimals: 0 },
    ]);
    const limits = genesis.grants.map(
      ({ currency, baseline, cap }) => `${currency} ${baseline} ${cap}`,
    );
    expect(new Set(limits)).toEqual(new Set(['hours 1050 100000', 'eur 20 1000']));

    for (const who of ['ZOË', 'Zoe', '李']) {
      const paid = resultOf(await inProcess('pay', who, '1', '€', 'data', home, 'json'));
      expect(paid).toMatchObject({ currency: 'eur', to: who === '李' ? '李' : 'Zoë' });
    }
    expect(resultOf(await inProcess('init', ...words, 'json'))).toMatchObject({ network });
  });

  it.each([
    [['currency', 'hours,HOURS'], /currency: "HOURS" is named twice/],
    [['currency', 'hours,時間'], /currency: expected letters from A to Z.*got "時間"/],
    [['baseline', '10,5'], /baseline: expected one value.*got "10,5".*point: 10\.5/],
    [['name', 'Аnna'], /name: expected letters of one writing system/],
  ])('are refused: %j', async (wrong, reason) => {
    const ran = await inProcess('init', 'network', 'c', ...wrong, 'data', join(temporary(), 'x'));
    expect(ran).toEqual(refusal(64, 'usage', reason));
  });

  it('say how a member gets a name that network.json cannot have, if several stewards vote on it', async () => {
    const data = join(temporary(), 'several');
    const members = ['members', `Zoë=${didOf(1)},李=${didOf(2)}`, 'stewards', 'Jörg,Zoë'];
    const { out } = await inProcess(
      'init',
      'network',
      'c',
      'name',
      'Jörg',
      ...members,
      'data',
      data,
    );
    expect(out).toMatch(/how to write Jörg, Zoë$/m);
    expect(out).toMatch(/no name for 李\.[^]*propose member did:key:\w+ name "李" data/);
    expect((await inProcess('council', 'status', 'data', data)).out).toContain(
      `1 member has no name. To give one: npm run node council propose member ${didOf(2)} name NAME`,
    );
  });

  it('tell a newcomer how to become a member', async () => {
    const newcomer = join(temporary(), 'newcomer');
    const { out } = await inProcess('join', join(home, 'network.json'), 'data', newcomer);
    expect(out).toMatch(/send your DID to a steward.*propose member did:key:z6Mk\w+ name NAME/);
  });
});

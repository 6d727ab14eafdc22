/** The pages on backups and formats agree with the code: the commands run, and the formats are those of real files. */
import { createDecipheriv, createHash, scryptSync } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FILES } from '#reference/daemon/backup/format.ts';
import { replayText } from '#reference/sim/protocol/steps.ts';
import { SNAPSHOT_VERSION, type CoordinationState } from '#contracts/snapshot.ts';
import { keyFileText } from '#reference/host/key-file.ts';
import { referenceLayers as layers } from '#reference/layers/layers.ts';
import { SAVE_INTERVAL_MS } from '#reference/node/durable/snapshotter.ts';
import { POINT_VERSION } from '#reference/node/durable/resume-point.ts';
import { encodeCursor } from '#reference/node/feed/cursor.ts';
import { matchLines } from '#reference/operations/payments/list/match.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { cleanUp, inProcess, resultOf, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { twoHomes } from '#test/support/two-homes.ts';
import { codesIn, fenced, hasTables, namesUnder, pageOf, rowsUnder, sectionOf } from './page.ts';

const TASKS = 'storage';
const PAGE = 'formats';
const SEED = Buffer.alloc(32, 1);

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
/** The names of the fields in a JSON text, or in a pattern of one. */
const namesIn = (text: string): string[] =>
  [...text.matchAll(/"(\w+)":/g)].map(([, name]) => name!);
/** The indented lines under a heading. */
const blockUnder = (heading: string, page = PAGE): string[] =>
  sectionOf(page, heading).match(/(?<=^ {4}).+/gm)!;

// Both examples are made as the page describes them, and compared with the reference below.
const plainFields = { kind: 'murmuration/key/1', seed: SEED.toString('hex') };
const plainKey = JSON.stringify({ ...plainFields, checksum: hash(JSON.stringify(plainFields)) });

const owner = createSigner(SEED).did;
const state: CoordinationState = {
  owner,
  topics: [{ topic: 'ledger:hours', access: { access: 'Public' }, scope: 'network' }],
  subscriptions: { 'ledger:hours': [owner] },
  clocks: { 'ledger:hours': { [owner]: 2 } },
  ownTips: {},
};
const body = JSON.stringify(state);
const header = { magic: 'murmuration/snapshot', version: 1, length: body.length };
const sha256 = hash(`${JSON.stringify(header)}\n${body}`);
const snapshot = `${JSON.stringify({ ...header, sha256 })}\n${body}`;

hasTables(PAGE, {
  'plain key': () => fenced('text', plainKey),
  snapshot: () => fenced('text', snapshot),
});

describe('the key file', () => {
  it('is plain as shown', async () => {
    expect(await keyFileText(SEED)).toBe(`${plainKey}\n`);
  });

  it('is sealed as described', async () => {
    const text = await keyFileText(SEED, { passphrase: 'Jo\u0308rg', cost: 2 });
    const cost = /const COST = (\w+)/.exec(textOf('reference/host/key-file.ts'))![1]!;
    const pattern = text
      .replaceAll(/"[0-9a-f]{24,}"/g, 'HEX')
      .replace('"cost":2', `"cost":${cost.replace('_', '')}`);
    expect(blockUnder('The key file').join('').replace(' ', '')).toBe(pattern.trim());

    const { checksum, ...fields } = JSON.parse(text) as { [name: string]: string };
    expect(checksum).toBe(hash(JSON.stringify(fields)));
    const bytesOf = (name: string): Buffer => Buffer.from(fields[name]!, 'hex');
    expect(['salt', 'nonce', 'sealed'].map((name) => bytesOf(name).length)).toEqual([16, 12, 48]);
    const key = scryptSync('J\u00f6rg', bytesOf('salt'), 32, { N: 2, r: 8, p: 1 });
    const cipher = createDecipheriv('aes-256-gcm', key, bytesOf('nonce'));
    cipher.setAuthTag(bytesOf('sealed').subarray(32));
    const seed = [cipher.update(bytesOf('sealed').subarray(0, 32)), cipher.final()];
    expect(Buffer.concat(seed)).toEqual(SEED);
  });
});

it('shows a snapshot as the reference writes it', () => {
  const bytes = layers.snapshot({ content: layers.content() }).encode(state);
  expect(Buffer.from(bytes).toString()).toBe(snapshot);
  const fields = [...Object.keys(header), 'sha256', ...Object.keys(state)];
  expect(namesUnder(PAGE, 'The snapshot')).toEqual(fields);
  expect(sectionOf(PAGE, 'The snapshot')).toContain('once a minute');
  expect(SAVE_INTERVAL_MS).toBe(60_000);
});

/** The sources under some folders of the reference, as one text. */
const sourcesOf = (...folders: readonly string[]): string =>
  folders
    .map((folder) => `reference/${folder}`)
    .flatMap((folder) =>
      readdirSync(new URL(`../../../${folder}`, import.meta.url), { recursive: true })
        .map((name) => `${folder}/${String(name)}`)
        .filter((path) => path.endsWith('.ts')),
    )
    .map((path) => textOf(path))
    .join('\n');

it('lists every key of the store', () => {
  const written = /key: [`']([a-z]+)[/']|(?:const [A-Z_]+ = |archive\()'([a-z]+)\/[a-z]*'/g;
  const inCode = [...sourcesOf('node', 'layers/quarantine').matchAll(written)].map(
    ([, a, b]) => a ?? b,
  );
  const onPage = namesUnder(PAGE, 'In the store').map((key) => key.split('/')[0]);
  expect(new Set(onPage)).toEqual(new Set(inCode));
});

it('shows the text that is hashed into a tag', () => {
  const line = {
    transfers: [],
    memo: 'eggs',
    unread: [['week', '7'] as const],
    settled: undefined,
  };
  const tag = hash(blockUnder('In the store')[0]!).slice(0, 32);
  const tags = { get: () => [], set: () => Promise.resolve() };
  expect(matchLines([line], '', [], tags)).toEqual([{ state: 'new', tag }]);
});

it('names only statuses, events and versions that the code has', () => {
  const sources = sourcesOf('contracts', 'host', 'node', 'operations', 'daemon', 'commands/node');
  const names = codesIn(pageOf(TASKS) + pageOf(PAGE)).filter((name) =>
    /^[a-z]+(_[a-z]+)+$|^icn\//.test(name),
  );
  const quoted = [
    ...names.map((name) => `'${name}'`),
    'this node signs nothing for now',
    'this node is still checking its older records',
  ];
  expect(quoted.filter((text) => !sources.includes(text))).toEqual([]);
  expect(pageOf(TASKS)).toContain('`this node signs nothing for now`');
});

describe('with real data directories', () => {
  const paths = new Map<string, string>();
  const read = (name: string, ...more: string[]): Buffer =>
    readFileSync(join(paths.get(name)!, ...more));
  const run = (line: string) =>
    inProcess(...line.split(' ').map((word) => paths.get(word) ?? word));
  /** Runs the commands under a heading, except `start`. Gives what they print. */
  const follow = async (heading: string): Promise<string> => {
    let out = '';
    for (const line of sectionOf(TASKS, heading).match(/(?<=^ {4,}npm run node )(?!start).+/gm)!) {
      const ran = await run(line);
      expect({ line, code: ran.code, err: ran.err }).toEqual({ line, code: 0, err: '' });
      out += ran.out;
    }
    return out;
  };
  const backupLines = (): string[] =>
    gunzipSync(read('alice.backup'))
      .toString()
      .split(/(?<=\n)/);
  const stored = (): Map<string, string> =>
    new Map(
      backupLines()
        .filter((line) => line.startsWith('['))
        .map((line) => JSON.parse(line) as [string, string]),
    );

  beforeAll(async () => {
    const [[alice, bob], folder] = [await twoHomes(), temporary()];
    paths.set('./alice', alice.directory).set('./bob', bob.directory);
    for (const name of ['./alice-again', 'alice.backup', 'books.jsonl', 'certificates.json']) {
      paths.set(name, join(folder, name));
    }
    resultOf(await run('pay bob 10 json data ./alice'));
    await follow('Make a backup');
  });
  afterAll(cleanUp);

  it('restores a backup, which signs only after a claim', async () => {
    await follow('Restore a backup');
    expect((await run('pay bob 1 data ./alice-again')).err).toContain('home_copied');
    await follow('Sign again without a peer');
    expect((await run('pay bob 1 data ./alice-again')).code).toBe(0);
  });

  it('exports and imports', async () => {
    const out = await follow('Export and import');
    expect(out.replaceAll(/\s+/g, ' ')).toContain(blockUnder('Export and import', TASKS).at(-1));
    const [record] = [...stored()].filter(([key]) => key.startsWith('record/'));
    expect(read('books.jsonl').toString()).toBe(`${record![1]}\n`);
  });

  it('describes the lines of a backup', () => {
    const lines = backupLines();
    const [first, file, , last] = blockUnder('The format of a backup').map(namesIn);
    expect([lines[0]!, lines[1]!, lines.at(-1)!].map(namesIn)).toEqual([first, file, last]);
    const before = lines.slice(0, -1);
    const end = { lines: before.length, sha256: hash(before.join('')) };
    expect(JSON.parse(lines.at(-1)!)).toEqual(end);
    const files = /^2\. [^]*?(?=^3\. )/m.exec(sectionOf(PAGE, 'The format of a backup'))![0];
    expect(codesIn(files)).toEqual(Object.keys(FILES));
  });

  it('describes the keys of a real store', () => {
    const patterns = namesUnder(PAGE, 'In the store').map(
      (key) => new RegExp(`^${key.replace('NUMBER', '\\d{12}').replaceAll(/[A-Z]+/g, '[^/]+')}$`),
    );
    const keys = [...stored().keys()];
    expect(keys.filter((key) => !patterns.some((pattern) => pattern.test(key)))).toEqual([]);
    const [[, format = ''] = []] = rowsUnder(PAGE, 'In the store');
    expect(codesIn(format)).toEqual(namesIn(stored().get('format')!));
  });

  it('describes acknowledged.json', () => {
    const heading = 'The file of acknowledged records';
    const text = read('./alice', 'acknowledged.json').toString();
    expect(sectionOf(PAGE, heading)).toContain(`bytes 0 and ${text.lastIndexOf('{"sha256"')}`);
    const line = JSON.parse(text.split('\n')[0]!) as {
      sha256: string;
      noted: { note: { tally: object } };
    };
    expect(line.sha256).toBe(hash(JSON.stringify(line.noted)));
    const outline = JSON.stringify(line, (name, value: unknown) =>
      name === 'place' || name === 'tally' ? 0 : value,
    );
    expect(namesIn(blockUnder(heading)[0]!)).toEqual(namesIn(outline));
    const tally = Object.keys(line.noted.note.tally).map((name) => `tally.${name}`);
    const listed = namesUnder(PAGE, heading).filter((name) => name.startsWith('tally.'));
    expect(listed.sort()).toEqual(tally.sort());
  });

  it('has the versions that are written', async () => {
    resultOf(await run('council export certificates.json json data ./alice'));
    const invited = await run('invite data ./alice');
    const position = {
      arrivals: 0,
      summed: 0,
      sum: 0n,
      certificate: 0,
      heads: 0,
      range: undefined,
    };
    const cursor = encodeCursor({ position, seen: { arrivals: 0, certificates: 0 } }, () => '');
    const field = (text: Buffer | string, name = 'kind'): string =>
      String((JSON.parse(text.toString()) as { [name: string]: string | number })[name]);
    const versions = rowsUnder(PAGE, 'Formats and their versions').flatMap(
      ([format = '', version = '']) =>
        codesIn(version).map((each) => [format.replace(/^\[(.*)\].*/, '$1'), each]),
    );
    expect(Object.fromEntries(versions)).toEqual({
      'replay of `explore`': replayText({ seed: 1, steps: [] }).split(' ')[0],
      'key file': field(read('./alice', 'key.json')),
      'founding document': field(read('./alice', 'network.json')),
      store: field(stored().get('format')!, 'version'),
      'resume point': String(POINT_VERSION),
      snapshot: String(SNAPSHOT_VERSION),
      backup: field(backupLines()[0]!),
      record: field([...stored()].find(([key]) => key.startsWith('record/'))![1]),
      contract: field(textOf('reference/operations/contract-language/examples/shared-garden.json')),
      invitation: /^murmur(\d)/.exec(invited.out)![1],
      '`start.json`': field(read('./alice', 'start.json')),
      'cursor of the feed': cursor.split('.')[0],
      'file of certificates': field(read('certificates.json')),
    });
  });
});

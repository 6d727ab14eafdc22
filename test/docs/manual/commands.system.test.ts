/** The pages on commands and their JSON agree with the answers of real commands. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Json } from '#contracts/identifiers.ts';
import { subcommands } from '#reference/commands/node/node.ts';
import { plumbing } from '#reference/commands/node/plumbing/commands.ts';
import { plumbs } from '#reference/commands/node/plumbing/layers.ts';
import type { Founded } from '#reference/daemon/founding/membership.ts';
import { type ResultOf } from '#reference/operations/methods.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { cleanUp, inProcess, ROOT, start, temporary, until } from '#test/support/command.ts';
import { code, codesIn, pageOf, sectionOf, tablesIn } from './page.ts';
import { startHere } from './worked.ts';
import { formsOf } from './forms.ts';

afterAll(cleanUp);

const SEED = '07'.repeat(32);
const cleo = createSigner(Buffer.from(SEED, 'hex'));

type Fields = { readonly [name: string]: Json };

const plumb = (name: keyof typeof plumbs, input: Json): Fields => {
  const result = plumbs[name](Buffer.from(JSON.stringify(input)));
  if (!result.ok) throw new Error(`${name}: ${result.reason}`);
  return result.value;
};

/** A first entry of Cleo, unsigned. Two with different amounts are a fork. */
const draftOf = (network: string, to: string, amount: string): Fields => ({
  kind: 'icn/entry/1',
  network,
  topic: 'ledger:hours',
  author: cleo.did,
  sequence: 1,
  previous: null,
  parents: [],
  timestamp: 1_767_225_600_000,
  body: {
    accounts: [
      { account: to, debit: amount },
      { account: cleo.did, credit: amount },
    ],
  },
});

const forkOf = (network: string, to: string): readonly Json[] =>
  ['100', '200'].map(
    (amount) => plumb('sign', { seed: SEED, record: draftOf(network, to, amount) })['record']!,
  );

/** The page does not describe what is inside these. */
const OPAQUE = new Set(
  'attributes body claim counters quarantined records resourceSpans state'.split(' '),
);

const fieldsIn = (value: unknown): readonly string[] => {
  if (Array.isArray(value)) return value.flatMap(fieldsIn);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => [
    name,
    ...(OPAQUE.has(name) ? [] : fieldsIn(inner)),
  ]);
};

/** The names of the fields of a type, at any depth. */
type FieldOf<Value> = Value extends string | number | boolean | null | undefined
  ? never
  : Value extends readonly (infer Item)[]
    ? FieldOf<Item>
    : { [Name in keyof Value]-?: Name | FieldOf<Value[Name]> }[keyof Value];

const typed = <Value>(...names: readonly FieldOf<Value>[]): readonly FieldOf<Value>[] => names;

/**
 * Fields that need several stewards, a wrong clock or a damaged store. The compiler checks these names.
 *
 * @typeTest
 */
const RARE: { readonly [command: string]: readonly string[] } = {
  init: typed<Founded>('unnamed', 'account', 'name'),
  status: typed<ResultOf<'network.status'>>(
    'status',
    'aheadMs',
    'sure',
    'proven',
    'topic',
    'behind',
    'durationMs',
  ),
  compare: typed<ResultOf<'network.compare'>>('author', 'from', 'to'),
  topics: typed<ResultOf<'gossip.topics'>>('outdated'),
  open: typed<ResultOf<'gossip.open'>>('unadmitted', 'needsRestart'),
  'ledger merge-report': typed<ResultOf<'ledger.merge.report'>>('id', 'status'),
  'quarantine release': typed<ResultOf<'ledger.quarantine.release'>>('key', 'released'),
  'council status': typed<ResultOf<'council.status'>>('missing', 'reason', 'by', 'state', 'votes', 'abstention', 'why', 'name', 'replaces', 'account', 'number', 'step', 'left', 'movable', 'proposals', 'steward', 'records', 'isRecent', 'needed', 'timestamp', 'warning', 'isRefused', 'proposal'), // prettier-ignore
  'council waiting': typed<ResultOf<'council.waiting'>>('did', 'fingerprint', 'name', 'flags'),
  'council vote': typed<ResultOf<'council.vote'>>('id', 'proposal', 'gist', 'peers', 'notes'),
  'council withdraw': typed<ResultOf<'council.withdraw'>>('id', 'proposal', 'gist', 'peers', 'notes'), // prettier-ignore
  'council reopen': typed<ResultOf<'council.reopen'>>('id', 'number', 'needed', 'agreed', 'risks'),
  'snapshot verify': typed<ResultOf<'snapshot.verify'>>('reason'),
  watch: [],
};

/** The items of the lists under "Answers of node": the commands in bold, and the fields that their text names. */
const ITEMS = [
  ...sectionOf('json', 'Answers of node').matchAll(/^- \*\*(.+?)\*\*: (.*(?:\n {2}.*)*)/gm),
].map(([, commands = '', text = '']) => ({
  commands: codesIn(commands),
  fields: codesIn(text).filter((each) => /^\w+$/.test(each)),
}));
const DESCRIBED = ITEMS.flatMap(({ commands }) => commands);

const NEED_A_NODE = codesIn(/need a running node: (.+?)\n\n/s.exec(pageOf('commands'))![1]!);

/** The commands that Alice types, in this order. */
const SCRIPT = `
pay bob 1 €
pay bob 1 €
pay from ./list.csv
import ./fork.jsonl
ledger merge-report
ledger conflicts
quarantine list
quarantine get ITEM
quarantine drop ITEM
quarantine purge
dispute ENTRY reason wrong
disputes currency €
refund ENTRY
balances €
history
history all currency €
history all
status
currencies
currencies leave €
currencies follow €
contract check GARDEN
contract run GARDEN worked helper=bob time=1
contract state GARDEN
council propose checkpoint
council status
council waiting
invite
council export ./certificates.json
council verify ./certificates.json
export ./all.jsonl
verify
snapshot save
snapshot verify
backup ./alice.backup
claim
trust
trust of bob
trust set bob 0.9
open garden:plans for bob
open garden:notes local
publish garden:notes beans
read garden:notes
topics
close garden:plans
invitations
peers
dial BOB
status
compare entry ENTRY
sync alone host 127.0.0.1
dial BOB forget
stats
spans
spans otlp
page
fault cut bob
compare
fault heal
stop
freeze account
`
  .trim()
  .split('\n');

const LOOPBACK = ['host', '127.0.0.1', 'alone'];

/** The longest of some commands with which a line begins. */
const commandIn = (commands: readonly string[], line: string): string | undefined =>
  commands
    .filter((each) => `${line} `.startsWith(`${each} `))
    .sort((one, other) => other.length - one.length)[0];

describe('with real commands', () => {
  const root = temporary();
  const seen = new Map<string, readonly string[]>();
  /** What stands for a word of the script. */
  const places = new Map([
    ['GARDEN', join(ROOT, 'reference/operations/contract-language/examples/shared-garden.json')],
  ]);
  const refusedWithoutNode = new Set<string | undefined>();
  let founded: Required<Founded>;

  const answerTo = async <Result>(who: string, line: string) => {
    const words = line
      .split(' ')
      .map((word) => places.get(word) ?? (word.startsWith('./') ? join(root, word) : word));
    const { out } = await inProcess(...words, 'json', 'data', join(root, who));
    return JSON.parse(out) as { readonly status?: string; readonly result: Result };
  };
  const note = (line: string, result: unknown): void => {
    const command = commandIn(DESCRIBED, line) ?? line;
    seen.set(command, [...(seen.get(command) ?? []), ...fieldsIn(result)]);
  };
  const ask = async <Result>(who: string, line: string): Promise<Result> => {
    const answer = await answerTo<Result>(who, line);
    if (answer.status !== undefined) throw new Error(`${line}: ${JSON.stringify(answer)}`);
    note(line, answer.result);
    return answer.result;
  };

  const found = async (): Promise<void> => {
    const bob = await ask<Founded>('bob', 'init');
    founded = await ask(
      'alice',
      `init network coop name alice members bob=${bob.did},cleo=${cleo.did} currency hours,€`,
    );
    await ask('bob', 'join ./alice/network.json');
    for (const home of ['joins', 'founds'])
      cpSync(join(root, 'bob/key.json'), join(root, home, 'key.json'));
    await ask('joins', 'join ./alice/network.json');
    await ask('founds', 'init network other');
    vi.stubEnv('MURMURATION_NEW_PASSPHRASE', 'open sesame');
    await ask('founds', 'passphrase').finally(() => vi.unstubAllEnvs());
    places.set('ENTRY', (await ask<ResultOf<'ledger.pay'>>('bob', 'pay alice 2 €')).id);
    await ask('bob', 'export ./bob.jsonl');
    await ask('alice', 'import ./bob.jsonl');
    writeFileSync(join(root, 'list.csv'), 'to,amount,currency\nbob,3,€\n');
    const fork = forkOf(founded.network, founded.did) as readonly { readonly id: string }[];
    writeFileSync(join(root, 'fork.jsonl'), fork.map((each) => JSON.stringify(each)).join('\n'));
    places.set('ITEM', fork.map(({ id }) => id).sort()[1]!);
  };

  /** Alice runs as a process, because `start` ends only by a signal. */
  const withNodes = async (lines: readonly string[]): Promise<void> => {
    const alice = start(['node', 'start', ...LOOPBACK, 'json', 'data', join(root, 'alice')]);
    const [first] = await alice.said(/^.*\n/);
    const { result } = JSON.parse(first) as { readonly result: { readonly address: string } };
    note('start', result);
    const bob = await startHere(join(root, 'bob'));
    try {
      places.set('BOB', bob.address);
      await ask('bob', 'open garden:tools for alice');
      // A new link brings the invitation at once.
      await ask('bob', `dial ${result.address}`);
      await until(
        'an invitation',
        async () => (await ask<readonly Json[]>('alice', 'invitations'))[0],
      );
      for (const line of lines) await ask('alice', line);
    } finally {
      alice.child.kill('SIGTERM');
      await Promise.all([bob.stop(), alice.ended]);
    }
  };

  beforeAll(async () => {
    await found();
    const first = SCRIPT.findIndex((line) => commandIn(NEED_A_NODE, line));
    for (const line of SCRIPT.slice(0, first)) await ask('alice', line);
    await ask('again', 'restore ./alice.backup');
    for (const line of [...SCRIPT.slice(first), 'watch']) {
      // `sync` would run a node of its own, and wait for a peer.
      if (line.startsWith('sync')) continue;
      const { status } = await answerTo('again', line);
      if (status === 'node_not_running')
        refusedWithoutNode.add(commandIn(NEED_A_NODE, line) ?? line);
    }
    await withNodes(SCRIPT.slice(first));
  });

  it('describes the JSON of every subcommand', () => {
    const forms = Object.entries(subcommands).flatMap(([name, each]) => formsOf(name, each));
    expect(DESCRIBED.toSorted()).toEqual([...forms.map(([form]) => form), 'pay from'].sort());
    expect(DESCRIBED.filter((command) => !seen.has(command) && !(command in RARE))).toEqual([]);
  });

  it.each(ITEMS)('names exactly the fields of $commands', ({ commands, fields }) => {
    const real = commands.flatMap((each) => [...(seen.get(each) ?? []), ...(RARE[each] ?? [])]);
    expect(new Set(fields)).toEqual(new Set(real));
  });

  it('names exactly the subcommands that need a running node', () => {
    expect(refusedWithoutNode).toEqual(new Set(NEED_A_NODE));
  });

  it('shows real answers', async () => {
    const shown = [...pageOf('json').matchAll(/^ {4}npm run -s node (.+) json\n {4}(.+)/gm)];
    expect(shown).toHaveLength(2);
    await ask('new', `init network coop members bob=${cleo.did}`);
    places.set('books.jsonl', join(root, 'books.jsonl'));
    for (const [, line = '', answer = ''] of shown) {
      const wanted = answer.replace('"books.jsonl"', JSON.stringify(places.get('books.jsonl')));
      expect(JSON.stringify(await answerTo('new', line))).toBe(wanted);
    }
  });

  it('names the output of each plumbing command', () => {
    const { network, did, networkFile } = founded;
    const records = forkOf(network, did);
    const signed = plumb('sign', { seed: SEED, message: 'ab' });
    const genesis = JSON.parse(readFileSync(networkFile, 'utf8')) as Json;
    const inputs: readonly (readonly [keyof typeof plumbs, Json])[] = [
      ['canon', 1],
      ['hash', {}],
      ['did', did],
      ['sign', { seed: SEED, message: 'ab' }],
      ['sign', { seed: SEED, record: draftOf(network, did, '1') }],
      ['verify', { ...signed, message: 'ab' }],
      ['verify', records[0]!],
      ['conflict', { records }],
      ['validate', { genesis, records }],
    ];
    expect(new Set(inputs.map(([name]) => name))).toEqual(new Set(Object.keys(plumbing.commands)));
    const [rows = []] = tablesIn(sectionOf('json', 'Plumbing'));
    expect(rows.map(([name, , output = '']) => [name, new Set(codesIn(output))])).toEqual(
      inputs.map(([name, input]) => [code(name), new Set(Object.keys(plumb(name, input)))]),
    );
  });
});

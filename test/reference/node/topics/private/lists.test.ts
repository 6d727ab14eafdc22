/** What a node knows of private topics: whose lists count, in any order, how many it keeps, and what people see. */
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { Did, Json, NetworkId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import {
  INVITATIONS_BY_ONE_MAX,
  INVITATIONS_MAX,
  isPrivate,
  READERS_MAX,
} from '#contracts/topics.ts';
import { printTopics } from '#reference/commands/node/topics.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createRegistry } from '#reference/node/topics/private/registry.ts';
import { createRules, type Rule } from '#reference/node/topics/private/rule.ts';
import { createRandom } from '#reference/sim/random.ts';
import { signerOf } from '#test/support/village.ts';

const BOARD: Topic = 'board:a';
const network = 'a'.repeat(64) as NetworkId;
const content = referenceLayers.content();
const rules = createRules(content, network);
const records = referenceLayers.records({ content, network });

const didOf = (name: string): Did => signerOf(name).did;
const [ANN, BEN, CEM] = ['ann', 'ben', 'cem'].map(didOf) as [Did, Did, Did];

/** A list as its opener signs it, or as somebody else would. */
const listBy = (
  opener: string,
  readers: readonly Did[],
  { number = 1, name = BOARD, signer = opener } = {},
): { readonly rule: Rule; readonly record: SignedRecord } => {
  const rule = { opener: didOf(opener), name, number, readers };
  const record = records.sign(
    {
      kind: 'icn/note/1',
      network,
      topic: rules.topicOf(rule),
      author: didOf(signer),
      sequence: 1,
      previous: null,
      parents: [],
      timestamp: 1,
      body: { text: rules.textOf(rule) },
    },
    signerOf(signer),
  );
  return { rule, record };
};

describe('a list of readers', () => {
  it('is read from a note of its opener in the topic that its name binds, and from no other', () => {
    const { rule, record } = listBy('ann', [BEN]);
    const read = (claim: object) => rules.read(claim as Json);
    expect(isPrivate(record.topic)).toBe(true);
    expect(records.open(record as unknown as Json).ok).toBe(true);
    expect(read(record)).toEqual(rule);
    expect(read(listBy('ann', [CEM], { signer: 'cem' }).record)).toBeUndefined();
    expect(read({ ...record, topic: listBy('cem', [BEN]).record.topic })).toBeUndefined();
    const texts = ['{"name":', '{"name":1}', 'hello', JSON.stringify({ ...rule, more: 1 })];
    for (const text of texts) expect(read({ ...record, body: { text } })).toBeUndefined();
    for (const claim of [null, 1, [], {}, { kind: 'icn/note/1' }]) {
      expect(rules.read(claim)).toBeUndefined();
    }
  });

  it('has room for as many readers as a topic may have', () => {
    const readers = Array.from({ length: READERS_MAX - 1 }, (_, index) => didOf(`r${index}`));
    const { record } = listBy('ann', readers, { name: `board:${'n'.repeat(64)}` });
    expect(records.open(record as unknown as Json)).toMatchObject({ ok: true });
  });
});

describe('the registry', () => {
  it('holds the same readers whatever the order of the lists, and the newest topic alone', () => {
    const lists = [
      listBy('ann', [BEN, CEM]),
      listBy('ann', [BEN], { number: 2 }),
      listBy('ann', [BEN, didOf('dora')], { number: 2 }),
      listBy('ann', [BEN, didOf('emil')], { number: 2 }),
    ];
    for (let seed = 0; seed < 24; seed++) {
      const random = createRandom(`lists ${seed}`);
      const registry = createRegistry(BEN, () => false);
      const left = [...lists];
      while (left.length > 0) {
        const [{ rule, record }] = left.splice(Math.floor(random.next() * left.length), 1) as [
          (typeof lists)[0],
        ];
        registry.addList(rule, record);
      }
      const topic = registry.of(ANN, BOARD);
      expect(topic?.number).toBe(2);
      expect([...(topic?.readers ?? [])].sort()).toEqual(
        [ANN, BEN, didOf('dora'), didOf('emil')].sort(),
      );
    }
  });

  it('notes nothing that is not for this node', () => {
    const registry = createRegistry(BEN, () => false);
    const { rule, record } = listBy('ann', [CEM]);
    expect(registry.addList(rule, record)).toBe(false);
    expect(registry.invitations()).toEqual([]);
  });

  it('keeps so many invitations, and those of strangers make room', () => {
    const strangers = new Set(Array.from({ length: 9 }, (_, index) => didOf(`stranger ${index}`)));
    const registry = createRegistry(BEN, (did) => strangers.has(did));
    const invite = (opener: string, index: number): boolean => {
      const { rule, record } = listBy(opener, [BEN], { name: `board:${index}` });
      return registry.addList(rule, record);
    };
    for (let stranger = 0; stranger < 9; stranger++) {
      const taken = Array.from({ length: 10 }, (_, index) => invite(`stranger ${stranger}`, index));
      expect(taken.filter(Boolean)).toHaveLength(stranger < 8 ? INVITATIONS_BY_ONE_MAX : 0);
    }
    expect(invite('ann', 1)).toBe(true);
    expect(registry.invitations()).toHaveLength(INVITATIONS_MAX);
    expect(registry.of(ANN, 'board:1')).toBeDefined();
  });
});

describe('the table of topics', () => {
  const rowFor = (access: string) => ({
    topic: 'stewards:certificates',
    access,
    scope: 'network' as const,
    retention: null,
    missing: 0,
    records: 10_000,
    authors: 256,
    heads: 1,
    waiting: 0,
    forked: [],
    fingerprint: 'f'.repeat(64),
  });

  it.each([
    ['alice, bob', 'alice, bob '],
    ['alice, bob, carol, dora, emil', 'alice, bob and 3 more'],
    ['alexandra, bartholomew', 'alexandra and 1 more'],
    [[ANN, BEN, CEM].join(', '), '3 people'],
  ])('fits into 80 columns with the readers %s', (access, shown) => {
    const lines = printTopics([rowFor(access)]);
    expect(lines[1]).toContain(`  ${shown}`);
    expect(Math.max(...lines.map((line) => stripVTControlCharacters(line).length))).toBeLessThan(
      81,
    );
  });
});

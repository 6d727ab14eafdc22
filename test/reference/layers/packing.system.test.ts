/** A ledger or a log that was unpacked cannot be told from one that was given every record. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Json, RecordId } from '#contracts/identifiers.ts';
import { AMOUNT_MAX } from '#contracts/ledger.ts';
import type { Packing } from '#contracts/packing.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { create as createLog, type Log } from '#reference/layers/gossip/topic-log.ts';
import { referenceValidator } from '#reference/layers/ledger/validation.ts';
import { create, ledgerWith } from '#reference/layers/ledger/ledger.ts';
import { create as createPlain } from '#reference/layers/ledger/plain/ledger.ts';
import {
  alice,
  bob,
  build,
  DIDS,
  genesis,
  HOURS,
  movesOf,
  observe,
  pay,
} from '#test/support/histories.ts';

const LENGTH = 40;
const idsOf = (records: readonly SignedRecord[]): RecordId[] => records.map(({ id }) => id);
const distinct = (records: readonly SignedRecord[]) => [
  ...new Map(records.map((each) => [each.id, each])).values(),
];

/** Carries records from one layer to another, as text, in pages of this size. */
const carry = (
  from: Packing,
  to: Packing,
  records: readonly SignedRecord[],
  size: number,
): void => {
  for (let at = 0; at < records.length; at += size) {
    const ids = idsOf(records.slice(at, at + size));
    to.unpack(JSON.parse(JSON.stringify(from.pack(ids))) as Json);
  }
};

const cuts = [fc.integer({ min: 0, max: LENGTH }), fc.integer({ min: 1, max: 12 })] as const;

describe('a ledger', () => {
  test('unpacks any beginning of any history, takes the rest, and answers as the plain ledger', async () => {
    const alike = fc.property(movesOf(LENGTH), ...cuts, (moves, cut, size) => {
      const records = distinct(build(moves));
      const [first, second, plain] = [
        create({ genesis }),
        create({ genesis }),
        createPlain({ genesis }),
      ];
      for (const record of records) for (const ledger of [first, plain]) ledger.add(record);
      carry(first.packing!, second.packing!, records.slice(0, cut), size);
      for (const record of records.slice(cut)) second.add(record);
      expect(observe(second, records)).toEqual(observe(plain, records));
      expect(idsOf(records).map(second.verdict)).toEqual(idsOf(records).map(first.verdict));
    });
    await fc.assert(alike, { numRuns: 300 });
  });

  test('keeps amounts exact that a number cannot hold', () => {
    const grants = genesis.grants.map((grant) => ({
      ...grant,
      baseline: 2 ** 53 - 1,
      cap: 2 ** 53 - 1,
    }));
    const options = { genesis: { ...genesis, grants } };
    const there = pay(alice, bob, 2n ** 53n - 1n);
    const back = pay(bob, alice, 2n ** 53n + 1n, { seeing: [there] });
    const refused = pay(bob, alice, AMOUNT_MAX, { after: back });
    const records = [there, back, refused];
    const [first, second, plain] = [create(options), create(options), createPlain(options)];
    for (const record of records) for (const ledger of [first, plain]) ledger.add(record);
    carry(first.packing!, second.packing!, records, 2);
    expect(second.balance(HOURS, alice)).toBe(2n);
    expect(observe(second, records)).toEqual(observe(plain, records));
  });

  test('gives a history from a time on', () => {
    const first = pay(alice, bob, 1, { timestamp: 30 });
    const records = [
      first,
      pay(bob, alice, 1, { timestamp: 10 }),
      pay(bob, alice, 2, { timestamp: 20 }),
    ];
    const ledger = create({ genesis });
    for (const record of records) ledger.add(record);
    expect(ledger.history(HOURS, alice, 20)).toEqual([records[2]!.id, first.id]);
  });

  test('packs only rows that follow each other, and none after it has forgotten one', () => {
    const [one, two, three] = [1, 2, 3].map((amount) => pay(alice, bob, amount)) as [
      SignedRecord,
      SignedRecord,
      SignedRecord,
    ];
    const ledger = create({ genesis });
    for (const record of [one, two, three]) ledger.add(record);
    const { pack } = ledger.packing!;
    expect(pack([one.id, three.id])).toBeUndefined();
    expect(() => create({ genesis }).packing!.unpack(pack([two.id])!)).toThrow(/not the next/);
    ledger.forget(three.id);
    expect(pack([one.id])).toBeUndefined();
  });

  test('does not pack the verdicts of another validator', () => {
    const other = ledgerWith({
      ...referenceValidator,
      add: (context) => referenceValidator.add(context),
    });
    expect(other({ genesis }).packing).toBeUndefined();
  });
});

describe('a log', () => {
  const shown = (log: Log) => ({
    clock: log.clock(),
    tips: log.tips(),
    heads: log.heads(),
    forked: log.forked(),
    entries: log.ordered().map((id) => log.entry(id)),
    runs: DIDS.map((author) => log.run(author, 1, LENGTH)),
  });

  test('unpacks any beginning of any history, takes the rest, and shows the same', async () => {
    const alike = fc.property(movesOf(LENGTH), ...cuts, (moves, cut, size) => {
      const [first, second] = [createLog(HOURS), createLog(HOURS)];
      const records = build(moves).filter((record) => first.add(record));
      carry(first.packing!, second.packing!, records.slice(0, cut), size);
      for (const record of records.slice(cut)) second.add(record);
      expect(shown(second)).toEqual(shown(first));
    });
    await fc.assert(alike, { numRuns: 500 });
  });

  test('that gives up records which nothing names shows the same as one that never had them', async () => {
    const alike = fc.property(
      movesOf(LENGTH),
      fc.array(fc.nat(), { maxLength: 12 }),
      (moves, picks) => {
        const [log, fresh] = [createLog(HOURS), createLog(HOURS)];
        const records = build(moves).filter((record) => log.add(record));
        for (const pick of picks.slice(0, records.length))
          log.remove(log.heads()[pick % log.heads().length]!);
        for (const record of records) if (log.has(record.id)) fresh.add(record);
        expect(shown(log)).toEqual(shown(fresh));
        for (const record of records.filter(({ id }) => log.has(id))) {
          const dependents = records
            .filter(({ id }) => log.has(id))
            .flatMap((each) =>
              linksOf(each)
                .filter((id) => id === record.id)
                .map(() => each),
            );
          const { previous, parents, sequence } = record;
          expect(log.entry(record.id)).toMatchObject({
            previous,
            parents,
            sequence,
            dependents: idsOf(dependents),
          });
        }
      },
    );
    await fc.assert(alike, { numRuns: 500 });
  });
});

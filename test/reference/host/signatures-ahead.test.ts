/** Signatures that are checked ahead on other cores get the verdicts of the plain `open`. */
import { createPublicKey } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { hash as sha512, Point, utils } from '@noble/ed25519';
import { describe, expect, test } from 'vitest';
import type { Json } from '#contracts/identifiers.ts';
import { asJson, type CheckAhead, type SignedRecord, type Signer } from '#contracts/records.ts';
import { readSettings } from '#reference/config.ts';
import { createHost } from '#reference/host/host.ts';
import { createSignatureThreads } from '#reference/host/signature-threads.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createNode } from '#reference/node/node.ts';
import { PREFETCH_MIN } from '#reference/layers/records/prefetch.ts';
import { create } from '#reference/layers/records/records.ts';
import { recordText } from '#reference/layers/records/signature.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import { foundCooperative, signEntries, TOPIC } from '#test/support/cooperative.ts';
import { noTransport, openStore, withFolder } from '#test/support/rig.ts';

const cooperative = foundCooperative(4);
const { content, network, members, records: plain } = cooperative;
const entries = signEntries(cooperative, 2 * PREFETCH_MIN);
const [first, second] = entries as [SignedRecord, SignedRecord];
const threads = createSignatureThreads(2);

const numberOf = (bytes: Uint8Array): bigint =>
  BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);
const bytesOf = (number: bigint): Uint8Array =>
  Buffer.from(number.toString(16).padStart(64, '0'), 'hex').reverse();
const { n: ORDER } = Point.CURVE();
/** A point of order 4. */
const SMALL = Point.fromBytes(new Uint8Array(32), true);

/** The first entry, signed by another author. */
const signedBy = (signer: Signer, memo: string): SignedRecord => {
  const { id: _id, signature: _signature, ...draft } = first as SignedRecord<'icn/entry/1'>;
  return plain.sign({ ...draft, author: signer.did, body: { ...draft.body, memo } }, signer);
};

/** Signs with a point that has a small-order part. The signature is valid, and OpenSSL refuses it. */
const mixedSigner = (): Signer => {
  const { scalar, pointBytes } = utils.getExtendedPublicKey(new Uint8Array(32).fill(9));
  const commitment = Point.BASE.multiply(7n).add(SMALL).toBytes();
  return {
    did: plain.did(pointBytes),
    sign(message) {
      const challenge = numberOf(sha512(Uint8Array.of(...commitment, ...pointBytes, ...message)));
      return Uint8Array.of(...commitment, ...bytesOf((7n + challenge * scalar) % ORDER));
    },
  };
};

/** Signs with the neutral point as the commitment, or as the key. */
const smallSigner = (did: Signer['did'], commitment: Point, s: bigint): Signer => ({
  did,
  sign: () => Uint8Array.of(...commitment.toBytes(), ...bytesOf(s)),
});

/** Records whose signatures are invalid, whatever OpenSSL answers. */
const disputed = [
  signedBy(smallSigner(plain.did(Point.ZERO.toBytes()), Point.BASE.multiply(5n), 5n), 'small key'),
  signedBy(smallSigner(first.author, Point.ZERO, 0n), 'small commitment'),
  signedBy(smallSigner(first.author, Point.BASE, ORDER), 'S is too large'),
].map(asJson);

const honest: readonly Json[] = entries.map(asJson);
const odd: readonly Json[] = [
  ...disputed,
  asJson(signedBy(mixedSigner(), 'mixed')),
  { ...asJson(first), signature: second.signature },
  { ...asJson(second), author: first.author },
  { ...asJson(second), id: first.id },
  { ...asJson(first), author: 'nobody' },
  { ...asJson(first), signature: 7 },
  null,
  [],
];

const openAhead = (
  checkAhead: CheckAhead,
  expected: readonly Json[],
  opened: readonly Json[] = expected,
) => {
  const records = create({ content, network: network.id, checkAhead });
  return records.expecting!(expected, () => opened.map((claim) => records.open(claim)));
};
const openPlainly = (claims: readonly Json[]) => claims.map((claim) => plain.open(claim));

const alwaysYes: CheckAhead = () => ({ answer: () => true, cancel: () => undefined });

describe('a batch that is checked ahead', () => {
  test.each([
    ['two threads', threads],
    ['no thread', createSignatureThreads(0)],
  ])('has the plain verdicts with %s', (_name, checkAhead) => {
    for (const claims of [honest.concat(odd), odd.concat(honest)]) {
      expect(openAhead(checkAhead, claims)).toEqual(openPlainly(claims));
      expect(openAhead(checkAhead, claims, claims.toReversed())).toEqual(
        openPlainly(claims.toReversed()),
      );
    }
    expect(openPlainly(odd).map(({ ok }) => ok)).toEqual(odd.map((_, index) => index === 3));
  });

  test('takes no yes for a key or a signature on which verifiers disagree', () => {
    const verdicts = openAhead(alwaysYes, [...honest, ...disputed], disputed);
    expect(verdicts).toMatchObject(disputed.map(() => ({ status: 'signature_invalid' })));
  });

  test('takes a yes only for the author, the id and the signature that were checked', () => {
    const forged = { ...asJson(first), signature: second.signature };
    const isTaken = (checked: Json): boolean =>
      openAhead(alwaysYes, [checked, ...honest], [forged])[0]!.ok;
    expect(isTaken(forged)).toBe(true);
    expect(isTaken({ ...forged, signature: first.signature })).toBe(false);
    expect(isTaken({ ...forged, author: second.author })).toBe(false);
    expect(isTaken({ ...forged, id: '0'.repeat(64) })).toBe(false);
  });

  test('is cancelled and forgotten at its end, also if the work throws', () => {
    let cancelled = 0;
    const checkAhead: CheckAhead = () => ({ answer: () => true, cancel: () => void cancelled++ });
    const records = create({ content, network: network.id, checkAhead });
    const forged = { ...asJson(first), signature: second.signature };
    const fail = (): never => {
      throw new Error('a bug');
    };
    expect(() => records.expecting!([forged, ...honest], fail)).toThrow('a bug');
    expect(cancelled).toBe(1);
    expect(records.open(forged).ok).toBe(false);
  });
});

test('a thread answers by itself', async () => {
  const x = Buffer.from(utils.getExtendedPublicKey(members[0]!.seed).pointBytes);
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: x.toString('base64url') };
  const key = createPublicKey({ key: jwk, format: 'jwk' });
  const message = recordText(first.id);
  let answers: (boolean | undefined)[];
  do {
    const checks = [first, second].map(({ signature }) => ({ key, message, signature }));
    const checking = threads(checks);
    await pause(10);
    checking.cancel(); // From now on the main thread takes no check.
    answers = checks.map((_, index) => checking.answer(index));
  } while (answers.includes(undefined));
  expect(answers).toEqual([true, false]);
});

test('a node has new records checked ahead, and all records in verify', () =>
  withFolder(async (folder) => {
    const asked = { begun: 0, answers: 0 };
    const checkAhead: CheckAhead = (checks) => {
      const { answer, cancel } = threads(checks);
      asked.begun += checks.length;
      return { answer: (index) => (asked.answers++, answer(index)), cancel };
    };
    const log = { write: () => undefined, close: () => Promise.resolve() };
    const host = createHost({ store: await openStore(folder), transport: noTransport, log });
    const node = await createNode({
      host: { ...host, checkAhead },
      network,
      signer: members[0]!.signer,
      layers: referenceLayers,
      settings: readSettings(),
      commandLines,
    });
    const { length } = honest;
    expect(await node.imported(TOPIC, honest)).toMatchObject({ taken: length });
    expect(await node.imported(TOPIC, honest)).toMatchObject({ taken: 0 });
    expect(asked).toEqual({ begun: length, answers: length });
    expect([...node.verify()]).toHaveLength(length);
    expect(asked).toEqual({ begun: 2 * length, answers: 2 * length });
    await node.stop();
  }));

/** What a learner wrote becomes a whole records layer of the node, and behaves like one. */
import { describe, expect, it } from 'vitest';
import type { NetworkId } from '#contracts/identifiers.ts';
import { asJson, type HelloFacts, type Records, type Signer } from '#contracts/records.ts';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter } from '#labs/lab-06-signed-record/adapter.ts';
import { drawDraft, drawPeople, sealed } from '#labs/lab-06-signed-record/people.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createReference } from '#reference/layers/records/records.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as did from '#solutions/lab-06-signed-record/did.ts';
import * as hello from '#solutions/lab-06-signed-record/hello.ts';
import * as record from '#solutions/lab-06-signed-record/record.ts';
import * as twoFacts from '#solutions/lab-06-signed-record/wheats/two-facts/hello.ts';

const random = createRandom('lab 06');
const people = drawPeople(random);
const { ann, ben } = people;
const draft = drawDraft(random, people);
const { network } = draft;
const options = { content: createContent(), network };

const layerOf = (changes: Parts = {}): Records =>
  adapter({ did: { ...did }, record: { ...record }, hello: { ...hello }, ...changes }).records!(
    options,
  );
const solution = layerOf();
const reference = createReference(options);

describe('a records layer with the functions of a learner', () => {
  it('signs what the reference opens, and opens what the reference signs', () => {
    expect(solution.sign(draft, ann)).toEqual(reference.sign(draft, ann));
    const claim = asJson(sealed(draft, ann));
    expect(solution.open(claim)).toEqual(reference.open(claim));
  });

  it('refuses what the reference refuses, with the same status', () => {
    const signed = sealed(draft, ann);
    const claims = [
      { ...signed, sequence: 'one' },
      { ...signed, network: 'c'.repeat(64) as NetworkId },
      { ...signed, timestamp: signed.timestamp + 1 },
      { ...signed, signature: sealed({ ...draft, sequence: 99 }, ann).signature },
    ].map((claim) => asJson(claim as typeof signed));
    const statusOf = ({ open }: Records) =>
      claims.map((claim) => {
        const opened = open(claim);
        return opened.ok ? 'accepted' : opened.status;
      });
    expect(statusOf(solution)).toEqual(statusOf(reference));
    expect(new Set(statusOf(solution)).size).toBe(claims.length);
  });

  it('reads and writes DIDs, and says whose fault it is if it does not', () => {
    const key = reference.publicKey(ann.did);
    expect(solution.publicKey(ann.did)).toEqual(key);
    expect(key.ok && solution.did(key.value)).toBe(ann.did);
    expect(solution.publicKey('ann')).toEqual(reference.publicKey('ann'));
    const blind = layerOf({ did: { ...did, keyOf: () => undefined } });
    expect(blind.publicKey(ann.did)).toMatchObject({
      ok: false,
      reason: 'keyOf of lab 06 gives undefined',
    });
  });

  it('checks signatures over any bytes', () => {
    const message = random.bytes(100);
    expect(solution.verify(ann.did, message, ann.sign(message))).toBe(true);
    expect(solution.verify(ben.did, message, ann.sign(message))).toBe(false);
  });
});

const factsOf = ({ did }: Signer, letter: string): HelloFacts => ({
  did,
  network,
  protocol: 'icn/gossip/1',
  nonce: `${letter.repeat(21)}A`,
});
const [ofAnn, ofBen] = [factsOf(ann, 'a'), factsOf(ben, 'b')];

/** Whether ben believes ann, each with a layer of their own. */
const believes = (layerOfBen: Records, layerOfAnn: Records): boolean => {
  const binding = 'link';
  const proof = layerOfAnn.proveHello({ mine: ofAnn, theirs: ofBen, binding }, ann);
  return layerOfBen.checkHello({ mine: ofBen, theirs: ofAnn, binding }, proof);
};

describe('a Hello', () => {
  const few = layerOf({ hello: { ...twoFacts } });

  it('of the plain solution convinces the reference, and the other way round', () => {
    expect(believes(reference, solution)).toBe(true);
    expect(believes(solution, reference)).toBe(true);
  });

  it('with other facts convinces those that cover the same ones', () => {
    expect(believes(few, few)).toBe(true);
    expect(believes(reference, few)).toBe(false);
  });

  it('with other facts becomes that of the reference for a peer that signs this one', () => {
    const layer = layerOf({ hello: { ...twoFacts } });
    const binding = 'link';
    const proofOfBen = reference.proveHello({ mine: ofBen, theirs: ofAnn, binding }, ben);
    expect(layer.checkHello({ mine: ofAnn, theirs: ofBen, binding }, proofOfBen)).toBe(true);
    expect(believes(reference, layer)).toBe(true);
  });

  it('of a node to itself is neither proved nor believed', () => {
    const transcript = { mine: ofAnn, theirs: { ...ofBen, did: ann.did }, binding: 'link' };
    expect(() => few.proveHello(transcript, ann)).toThrow(/no Hello to prove/);
    expect(few.checkHello(transcript, 'A'.repeat(86))).toBe(false);
  });
});

/** A state: its name, its signature, and that an agent's states rise one by one. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SignedState, Standing } from '#contracts/swarm.ts';
import {
  genesis,
  isAuthentic,
  judgeSuccessor,
  signState,
  stateBytes,
  stateId,
  VERSION_MAX,
} from '#reference/layers/swarm/state.ts';
import {
  firstState,
  hashOf,
  KEYS,
  stateAfter,
  withBitTurned,
} from '#test/reference/swarm/support.ts';

const GENESIS = genesis(0);
const first = firstState();

describe('the id of a state', () => {
  it('is over every field: change one, and it is another state', () => {
    const changes: readonly Partial<SignedState>[] = [
      { epoch: 1 },
      { version: 2 },
      { previousHash: hashOf('elsewhere') },
      { valueHash: hashOf('another value') },
      { writer: 1 },
    ];
    const ids = [first, ...changes.map((change) => ({ ...first, ...change }))].map(stateId);
    expect(new Set(ids).size).toBe(6);
    for (const change of changes) {
      expect(isAuthentic(KEYS, { ...first, ...change })).toBe(false);
    }
  });

  it('never changes what a state means: old names stay', () => {
    expect(stateBytes(first)).toHaveLength(110);
    expect(first.id).toBe('13c2ea28f58a53d09ca38660f6cab78d54b7c31d72d306dce7ba5db651523e50');
  });

  it('is none for fields that the layout cannot hold', () => {
    for (const change of [
      { version: 0 },
      { version: 1.5 },
      { version: Number.MAX_SAFE_INTEGER },
      { epoch: -1 },
      { writer: 2 ** 32 },
      { previousHash: 'A'.repeat(64) },
      { valueHash: 'ab' },
    ]) {
      expect(() => stateId({ ...first, ...change })).toThrow(/no state/);
      expect(judgeSuccessor(GENESIS, { ...first, ...change })).toBe('malformed');
    }
  });
});

describe('what may follow an accepted state', () => {
  const standing: Standing = first;

  it('is the next version, linked, signed by its writer', () => {
    expect(judgeSuccessor(GENESIS, first)).toBe('fits');
    expect(judgeSuccessor(standing, stateAfter(first))).toBe('fits');
  });

  it('is not the highest number a liar can think of', () => {
    const jump = { ...first, version: Number.MAX_SAFE_INTEGER };
    expect(judgeSuccessor(GENESIS, jump)).toBe('malformed');
    const { id: _id, signature: _signature, ...fields } = first;
    const high = signState(KEYS, { ...fields, version: VERSION_MAX });
    expect(judgeSuccessor(GENESIS, high)).toBe('version_jumps');
  });

  it('is not what came before, what hangs elsewhere, or what another epoch or writer says', () => {
    expect(judgeSuccessor(standing, first)).toBe('stale');
    const elsewhere = stateAfter({ ...first, id: hashOf('elsewhere') });
    expect(judgeSuccessor(standing, elsewhere)).toBe('link_differs');
    expect(judgeSuccessor({ ...standing, epoch: 1 }, stateAfter(first))).toBe('epoch_differs');
    expect(judgeSuccessor({ ...standing, writer: 1 }, stateAfter(first))).toBe('writer_differs');
  });

  it('is not signed by another, or with a signature that changed on the way', () => {
    const next = stateAfter(first);
    expect(isAuthentic(KEYS, next)).toBe(true);
    expect(isAuthentic(KEYS, { ...next, id: hashOf('a name') })).toBe(false);
    const taken = { ...next, signature: KEYS.sign(1, Buffer.from(next.id)) };
    expect(isAuthentic(KEYS, taken)).toBe(false);
    const turned = { ...next, signature: withBitTurned(next.signature, 5) };
    expect(isAuthentic(KEYS, turned)).toBe(false);
    const short = { ...next, signature: next.signature.subarray(1) };
    expect(isAuthentic(KEYS, short)).toBe(false);
  });

  it('whatever is offered, accepted versions rise by exactly one, each linked to the one before', async () => {
    const offer = fc.record({
      jump: fc.constantFrom(-1, 0, 1, 1, 1, 1, 1, 2, VERSION_MAX),
      epoch: fc.constantFrom(0, 0, 0, 0, 0, 1),
      isLinked: fc.constantFrom(true, true, true, true, false),
      isSigned: fc.constantFrom(true, true, true, true, false),
      writer: fc.constantFrom(0, 0, 0, 0, 1),
    });
    let accepted = 0;
    await fc.assert(
      fc.property(fc.array(offer, { minLength: 10, maxLength: 30 }), (offers) => {
        const chain: Standing[] = [GENESIS];
        for (const { jump, epoch, isLinked, isSigned, writer } of offers) {
          const standing = chain.at(-1)!;
          const version = Math.min(Math.max(standing.version + jump, 1), VERSION_MAX);
          const previousHash = isLinked ? standing.id : hashOf('elsewhere');
          const fields = { epoch, version, previousHash, valueHash: hashOf('value'), writer };
          const signed = signState(KEYS, fields);
          const state = isSigned ? signed : { ...signed, signature: new Uint8Array(64) };
          if (judgeSuccessor(standing, state) === 'fits' && isAuthentic(KEYS, state))
            chain.push(state);
        }
        accepted += chain.length - 1;
        for (const [at, state] of chain.entries()) {
          expect(state.version).toBe(at);
          if (at > 0) expect((state as SignedState).previousHash).toBe(chain[at - 1]!.id);
        }
      }),
      { numRuns: 50 },
    );
    expect(accepted).toBeGreaterThan(50);
  });
});

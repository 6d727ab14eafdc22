/** The checks keep the promises of the stub, and a finding says only what happened. */
import { expect, it } from 'vitest';
import type { CreateLimiter } from '#given/lab-04-trust-gate';
import { checkpoint } from '#labs/lab-04-trust-gate/checkpoint.ts';
import { createLimiter as solution } from '#solutions/lab-04-trust-gate/trust.ts';
import { firstFinding } from '../lab-01-content-address/first-finding.ts';

const isStory = (input: object): boolean => 'messages' in input;

it('fills the memory of no limiter in 04.4, not even of one beside the limiter under test', () => {
  const createLimiter: CreateLimiter = (peersMax) => {
    const admits = solution(peersMax);
    const peers = new Set<string>();
    return (now, peer, trust) => {
      if (peers.add(peer).size > peersMax) throw new Error('step 3 is not written yet');
      return admits(now, peer, trust);
    };
  };
  expect(firstFinding(checkpoint, '04.4', { trust: { createLimiter } })).toBeUndefined();
});

it('finds a peersMax that all limiters share', () => {
  let shared = 0;
  const createLimiter: CreateLimiter = (peersMax) => {
    shared = peersMax;
    let admits: ReturnType<CreateLimiter> | undefined;
    return (now, peer, trust) => (admits ??= solution(shared))(now, peer, trust);
  };
  expect(firstFinding(checkpoint, '04.4', { trust: { createLimiter } })?.diagnosis).toBe(
    'state-outside-create',
  );
});

it.each(['04.1', '04.2', '04.3', '04.5', '04.7'])('shows a NaN in %s', (id) => {
  const nan = (): number => Number.NaN;
  const trust = { classOf: nan, mayEnter: nan, createLimiter: () => nan };
  const isChosen = id === '04.7' ? isStory : undefined;
  expect(firstFinding(checkpoint, id, { trust }, isChosen)?.saw).toContain('NaN');
});

it('blames no eviction while memory has room', () => {
  const trust = { createLimiter: () => () => false };
  expect(firstFinding(checkpoint, '04.7', { trust }, isStory)?.because).toContain(
    'memory has room',
  );
});

it('does not shrink a schedule of versus to one in which correct limiters may differ', () => {
  const sent = (trust: string, ...times: readonly number[]): readonly object[] =>
    times.map((atMs) => ({ atMs, peer: 'ann', trust }));
  const before = sent('Isolated', 0);
  const story = { peersMax: 64, messages: [...before, ...sent('Known', 1_000, 2_000, 2_000)] };
  const smaller = checkpoint.versus!.smaller!(story);
  expect(smaller).toContainEqual({
    ...story,
    messages: [...before, ...sent('Known', 1_000, 2_000)],
  });
  // In the first second of a class, the bucket may still be that of the old one.
  expect(smaller).not.toContainEqual({
    ...story,
    messages: [...before, ...sent('Known', 2_000, 2_000)],
  });
});

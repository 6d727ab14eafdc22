/** Whatever eviction policy a learner begins with, the last hint for each failure of 04.7 breaks no rule that held. */
import { expect, it } from 'vitest';
import { RATES, type CreateLimiter, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { combinations } from '#labs/harness/checks/awkward.ts';
import { crowdCheck } from '#labs/lab-04-trust-gate/checks/crowd.ts';
import { createRandom } from '#reference/sim/random.ts';

const POLICIES = combinations({
  evicts: ['the oldest', 'a stranger first'] as const,
  strangerGets: ['full', 'the bucket', 'the tokens', 'dropped'] as const,
  friendGets: ['full', 'the bucket', 'dropped'] as const,
  friendYields: ['always', 'never', 'if full', 'if idle'] as const,
  evictsIdleFirst: [false],
});
type Policy = Omit<(typeof POLICIES)[number], 'evictsIdleFirst'> & {
  readonly evictsIdleFirst: boolean;
};

interface Bucket {
  readonly tokens: number;
  readonly at: number;
  readonly trust: TrustClass;
}

const tokensAt = (now: number, { tokens, at, trust }: Bucket) =>
  Math.min(RATES[trust].burst, tokens + ((now - at) * RATES[trust].perSecond) / 1_000);

const firstStranger = (buckets: ReadonlyMap<Peer, Bucket>) => {
  for (const entry of buckets) if (entry[1].trust === 'Isolated') return entry;
  return undefined;
};

const limiterOf =
  (policy: Policy): CreateLimiter =>
  (peersMax) => {
    const buckets = new Map<Peer, Bucket>();
    const begin = (now: number, trust: TrustClass): Bucket | undefined => {
      const full = { tokens: RATES[trust].burst, at: now, trust };
      if (buckets.size < peersMax) return full;
      const isIdle = ({ at }: Bucket) => now - at >= 1_000;
      const oldest = buckets.entries().next().value!;
      if (policy.evictsIdleFirst && isIdle(oldest[1])) {
        buckets.delete(oldest[0]);
        return full;
      }
      const stranger = firstStranger(buckets);
      const [peer, old] = policy.evicts === 'the oldest' ? oldest : (stranger ?? oldest);
      const isFull = tokensAt(now, old) >= RATES[old.trust].burst;
      const yields = { always: true, never: false, 'if full': isFull, 'if idle': isIdle(old) };
      if (trust === 'Isolated' && old.trust !== 'Isolated' && !yields[policy.friendYields])
        return undefined;
      const gets = trust === 'Isolated' ? policy.strangerGets : policy.friendGets;
      if (gets === 'dropped') return undefined;
      buckets.delete(peer);
      return { full, 'the bucket': old, 'the tokens': { ...full, tokens: old.tokens } }[gets];
    };
    return (now, peer, trust) => {
      const bucket = buckets.get(peer) ?? begin(now, trust);
      if (!bucket) return false;
      const tokens = Math.min(tokensAt(now, bucket), RATES[trust].burst);
      buckets.delete(peer);
      buckets.set(peer, { tokens: tokens >= 1 ? tokens - 1 : tokens, at: now, trust });
      return tokens >= 1;
    };
  };

const KEEP_BUSY_FRIENDS = {
  evicts: 'a stranger first',
  friendYields: 'if idle',
  strangerGets: 'the bucket',
} as const;

/** Maps each diagnosis to its rule, and to the change that its last hint asks for. */
const ADVICE: Record<string, readonly [string, Partial<Policy>]> = {
  'keys-in-turn': ['strangers share a limit', { strangerGets: 'the bucket' }],
  'keys-among-friends': ['strangers share a limit', KEEP_BUSY_FRIENDS],
  'closed-for-good': ['idle peers make room', { evictsIdleFirst: true }],
  'idle-friends-stay': ['idle peers make room', { evictsIdleFirst: true }],
  'friend-with-keys': ['friends get no extra tokens', KEEP_BUSY_FRIENDS],
  'friends-are-refused': [
    'friends get through',
    { friendGets: 'full', evicts: 'a stranger first', friendYields: 'if idle' },
  ],
};

const random = createRandom('advice');
const kindOf = (input: unknown) => (input as { readonly kind: string }).kind;
const all = crowdCheck.inputs({ random, own: random });
// All of these policies bound their memory. Floods are slow, so the last one stands for all.
const inputs = [...all.filter((input) => kindOf(input) === 'story'), all.at(-1)];

const judge = (policy: Policy) => {
  const parts = { trust: { createLimiter: limiterOf(policy) } };
  const runs = inputs.map((input) => [input, crowdCheck.observe(parts, input)] as const);
  const broken = crowdCheck.rules!.filter((rule) =>
    runs.some((run) => rule.isTriedBy(run[0]) && rule.judge!(...run)),
  );
  const failed = runs.find((run) => crowdCheck.judge(...run));
  return {
    diagnosis: failed && crowdCheck.judge(...failed)!.diagnosis,
    broken: broken.map(({ name }) => name),
  };
};

const verdicts: Record<string, ReturnType<typeof judge>> = {};
const verdictOf = (policy: Policy) => (verdicts[JSON.stringify(policy)] ??= judge(policy));

it.each<Policy>(POLICIES)('leads to a pass from %j', (first) => {
  let policy = first;
  for (let fixes = 0; fixes < 4; fixes++) {
    const { diagnosis, broken } = verdictOf(policy);
    if (diagnosis === undefined) break;
    const [rule, change] = ADVICE[diagnosis]!;
    expect(broken).toContain(rule);
    policy = { ...policy, ...change };
    expect(broken).toEqual(expect.arrayContaining(verdictOf(policy).broken));
  }
  expect(verdictOf(policy)).toEqual({ diagnosis: undefined, broken: [] });
});

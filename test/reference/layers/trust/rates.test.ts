/** Rates: how many messages a peer may say, whatever its class does meanwhile. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import { BUDGETS, BUCKETS_MAX, TRUST_CLASSES, type TrustClass } from '#contracts/trust.ts';
import { createLimiter } from '#reference/layers/trust/rates.ts';
import { attestation, didOf, edge, ME, START_MS, trusting } from '#test/support/attesting.ts';

const [ANN, BEN] = ['ann', 'ben'].map(didOf) as [Did, Did];
const SCORES: { readonly [Name in TrustClass]: number } = {
  Isolated: 0,
  Known: 0.2,
  Partner: 0.5,
  Federated: 0.9,
};

/** Messages of a peer that are heard at one time. */
const heardAt = (trust: ReturnType<typeof trusting>['trust'], now: number, peer: Did): number => {
  let heard = 0;
  while (trust.spend(now, peer)) heard += 1;
  return heard;
};

describe('a peer', () => {
  it.each(TRUST_CLASSES)('that is %s says its burst at once and then its rate', (name) => {
    const { messagesPerSecondMax, messagesBurstMax } = BUDGETS[name];
    const { trust } = trusting([edge(ME, ANN, SCORES[name])]);
    expect(heardAt(trust, 0, ANN)).toBe(messagesBurstMax);
    let heard = 0;
    for (let now = 1; now <= 10_000; now++) heard += heardAt(trust, now, ANN);
    expect(heard).toBe(10 * messagesPerSecondMax);
    // However long it was silent, it has its burst and no more.
    expect(heardAt(trust, 1e9, ANN)).toBe(messagesBurstMax);
  });

  it('has the tokens that it left, however often it hangs up: they are kept by its name', () => {
    const { trust } = trusting([edge(ME, ANN, SCORES.Known)]);
    expect(heardAt(trust, 0, ANN)).toBe(BUDGETS.Known.messagesBurstMax);
    expect(heardAt(trust, 0, ANN)).toBe(0);
    expect(heardAt(trust, 0, didOf('ben'))).toBe(BUDGETS.Isolated.messagesBurstMax);
    expect(heardAt(trust, 0, ANN)).toBe(0);
  });
});

describe('more peers than are remembered', () => {
  const PEERS_MAX = 64;
  const { messagesPerSecondMax, messagesBurstMax } = BUDGETS.Isolated;
  const strangers = (count: number): Did[] =>
    Array.from({ length: count }, (_, index) => didOf(`stranger ${index}`));

  it('get no more in one instant than those that are remembered', () => {
    const { trust } = trusting();
    const peers = strangers(BUCKETS_MAX + 1);
    let heard = 0;
    for (let round = 0; round < 10; round++) {
      for (const peer of peers) if (trust.spend(0, peer)) heard += 1;
    }
    expect(heard).toBe(BUCKETS_MAX * messagesBurstMax);
  });

  it.each([100, 1_000])(
    'leave friends alone, and most newcomers, if one person has %i keys',
    (keys) => {
      const isHeard = createLimiter(PEERS_MAX);
      const crowd = strangers(keys);
      const heard = { crowd: 0, newcomer: 0, friend: 0, rareFriend: 0 };
      for (let now = 0; now < 30_000; now++) {
        if (isHeard(now, crowd[now % keys]!, 'Isolated')) heard.crowd += 1;
        if (now % 100 === 0 && isHeard(now, didOf(`newcomer ${now}`), 'Isolated')) {
          heard.newcomer += 1;
        }
        if (now % 20 === 0 && isHeard(now, ANN, 'Partner')) heard.friend += 1;
        if (now % 1_000 === 0 && isHeard(now, BEN, 'Known')) heard.rareFriend += 1;
      }
      const allowed = PEERS_MAX * (messagesBurstMax + 30 * messagesPerSecondMax);
      expect(heard.crowd).toBeLessThanOrEqual(allowed);
      expect(heard.newcomer).toBeGreaterThan(150);
      expect([heard.friend, heard.rareFriend]).toEqual([1_500, 30]);
    },
  );

  it('find a full allowance if those before them have been silent for a while', () => {
    const isHeard = createLimiter(PEERS_MAX);
    for (const peer of strangers(PEERS_MAX)) while (isHeard(0, peer, 'Partner'));
    expect(isHeard(0, ANN, 'Partner')).toBe(false);
    expect(isHeard(0, ANN, 'Isolated')).toBe(false);
    const heard = Array.from({ length: 30 }, () => isHeard(1_000, BEN, 'Partner'));
    expect(heard.filter(Boolean)).toHaveLength(BUDGETS.Partner.messagesBurstMax);
  });

  it('are allowed if the clock was set back since all friends sent something', () => {
    const isHeard = createLimiter(PEERS_MAX);
    const HOUR_MS = 3_600_000;
    for (const peer of strangers(PEERS_MAX)) isHeard(HOUR_MS, peer, 'Known');
    expect(isHeard(HOUR_MS, ANN, 'Isolated')).toBe(false);
    expect(isHeard(0, ANN, 'Isolated')).toBe(true);
  });
});

describe('a class that flaps', () => {
  it('brings nothing: an attestation a message, up and down, and the bucket stays empty', () => {
    const { trust, clock } = trusting();
    let sequence = 0;
    const become = (name: TrustClass): void => {
      sequence += 1;
      const score = SCORES[name];
      trust.attested(attestation({ author: ME, subject: ANN, score, sequence }));
    };
    become('Federated');
    expect(heardAt(trust, 0, ANN)).toBe(BUDGETS.Federated.messagesBurstMax);
    let heard = 0;
    for (let time = 0; time < 1_000; time++) {
      become(TRUST_CLASSES[time % TRUST_CLASSES.length]!);
      heard += heardAt(trust, 0, ANN);
    }
    expect([heard, clock.now]).toEqual([0, START_MS]);
  });

  it('never lets more through than the best of its classes would all the time', async () => {
    const step = fc.record({
      passedMs: fc.constantFrom(0, 10, 100, 200, 250),
      name: fc.constantFrom(...TRUST_CLASSES),
      messages: fc.constantFrom(1, 5, 60),
    });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 60 }), (steps) => {
        const ranks = steps.map(({ name }) => TRUST_CLASSES.indexOf(name));
        const best = TRUST_CLASSES[Math.max(...ranks)]!;
        const [flapping, steady] = [createLimiter(BUCKETS_MAX), createLimiter(BUCKETS_MAX)];
        let now = 0;
        let [heard, allowed] = [0, 0];
        for (const { passedMs, name, messages } of steps) {
          now += passedMs;
          for (let message = 0; message < messages; message++) {
            if (flapping(now, ANN, name)) heard += 1;
            if (steady(now, ANN, best)) allowed += 1;
          }
          expect(heard).toBeLessThanOrEqual(allowed);
        }
      }),
    );
  });

  it('takes what is above the new burst, and nothing else', () => {
    const isHeard = createLimiter(BUCKETS_MAX);
    const heard = (name: TrustClass, messages: number): number =>
      Array.from({ length: messages }, () => isHeard(0, ANN, name)).filter(Boolean).length;
    expect(heard('Federated', 43)).toBe(43);
    // 7 are left, and Known may have 10.
    expect(heard('Known', 3)).toBe(3);
    // 4 are left, and Isolated may have 2.
    expect(heard('Isolated', 5)).toBe(2);
    expect(heard('Federated', 5)).toBe(0);
  });
});

describe('a member whom nobody vouches for', () => {
  const access = { 'mail:known': { access: 'TrustGated', minTrust: 'Known' } } as const;

  it('is served as Known by its grant, and reads nothing that is for trusted people', () => {
    const { trust } = trusting([], access, [ANN]);
    expect([trust.classOf(ANN), trust.classOf(BEN)]).toEqual(['Known', 'Isolated']);
    expect([trust.budget(ANN), trust.budget(BEN)]).toEqual([BUDGETS.Known, BUDGETS.Isolated]);
    expect([trust.score(ANN), trust.mayRead('mail:known', ANN)]).toEqual([0, false]);
  });

  it('is Isolated if this node says so, and as trusted as it says', () => {
    const { trust } = trusting([edge(ME, ANN, 0.05), edge(ME, BEN, 0.5)], access, [ANN, BEN]);
    expect([trust.classOf(ANN), trust.classOf(BEN)]).toEqual(['Isolated', 'Partner']);
  });
});

describe('access', () => {
  const access = {
    'garden:plans': { access: 'Public' },
    'board:minutes': { access: 'Private', allowed: [ANN] },
    'mail:partners': { access: 'TrustGated', minTrust: 'Partner' },
    'x:odd': { access: 'Whatever' } as never,
    'x:odder': { access: 'TrustGated', minTrust: 'Whatever' } as never,
  } as const;
  const topics = [...Object.keys(access), 'no:such'];

  it.each<[string, number, boolean[]]>([
    ['ann', 0, [true, true, false, false, false, false]],
    ['ann', 0.5, [true, true, true, false, false, false]],
    ['ben', 0.39, [true, false, false, false, false, false]],
    ['ben', 0.4, [true, false, true, false, false, false]],
  ])(
    'of %s with a score of %s: public, private, gated, odd rule, odd class, unknown',
    (name, score, expected) => {
      const { trust } = trusting([edge(ME, didOf(name), score)], access);
      expect(topics.map((topic) => trust.mayRead(topic, didOf(name)))).toEqual(expected);
      expect(topics.map((topic) => trust.mayPublish(topic, didOf(name)))).toEqual(expected);
    },
  );

  it('ends when an attestation expires, and not with bad conduct', () => {
    const { trust, clock } = trusting([], access);
    const expiresAt = START_MS + 5;
    trust.attested(attestation({ author: ME, subject: ANN, score: 0.5, expiresAt }));
    for (let time = 0; time < 20; time++) trust.noted(0, ANN, 'forged');
    expect(trust.mayRead('mail:partners', ANN)).toBe(true);
    clock.now = expiresAt;
    expect(trust.mayRead('mail:partners', ANN)).toBe(false);
    expect(trust.mayPublish('mail:partners', ANN)).toBe(false);
  });
});

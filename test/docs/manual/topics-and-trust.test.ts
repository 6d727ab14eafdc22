/** The page on topics and trust agrees with the code. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Genesis } from '#contracts/genesis.ts';
import { ATTESTATION_DAYS_DEFAULT } from '#contracts/node.ts';
import { RETENTION_DEFAULT, type TopicScope } from '#contracts/topics.ts';
import {
  BUDGETS,
  CONDUCT_LEVELS,
  DEEDS,
  TRUST_CLASSES,
  type Budget,
  type Deed,
} from '#contracts/trust.ts';
import { withFoundingTrust } from '#reference/node/founding-trust.ts';
import { createByteQuotas } from '#reference/node/peers/byte-quotas.ts';
import { createPolicies, TRUST_POLICY } from '#reference/node/topics/policies.ts';
import { CONDUCT_HALF_LIFE_MS, createConduct } from '#reference/layers/trust/conduct.ts';
import { classOf } from '#reference/layers/trust/trust.ts';
import { didOf, edge, ME, trusting } from '#test/support/attesting.ts';
import { until } from '#test/support/command.ts';
import { codesIn, hasTables, pageOf, sectionOf, table, tablesIn } from './page.ts';
import { formulaOf, found, inOneLine, type Cooperative } from './worked.ts';

const PAGE = 'topics-and-trust';
const PEER = didOf('peer');
const DAY_MS = 86_400_000;

const textUnder = (heading: string): string => inOneLine(sectionOf(PAGE, heading));
const numbersIn = (text: string, pattern: RegExp): number[] =>
  pattern.exec(text)!.slice(1).map(Number);

/** The lowest score of a class. */
const floorOf = (name: string): number =>
  Array.from({ length: 1_001 }, (_, index) => index / 1_000).find(
    (score) => classOf(score) === name,
  )!;

/** @typeTest */
const BUDGET_ROWS: { readonly [Field in keyof Budget]: readonly [label: string, unit: number] } = {
  messagesPerSecondMax: ['messages a second', 1],
  messagesBurstMax: ['burst', 1],
  subscriptionsMax: ['topics', 1],
  pullBytesMax: ['pull size, KiB', 1_024],
  pullsMax: ['open pulls', 1],
  backOffMsMin: ['shortest wait, ms', 1],
  backOffMsMax: ['longest wait, ms', 1],
};

const classes = (): string =>
  table(
    ['class', ...TRUST_CLASSES],
    [
      ['score from', ...TRUST_CLASSES.map((name) => String(floorOf(name)))],
      ...Object.entries(BUDGET_ROWS).map(([field, [label, unit]]) => [
        label,
        ...TRUST_CLASSES.map((name) => String(BUDGETS[name][field as keyof Budget] / unit)),
      ]),
    ],
  );

let coop: Cooperative;
let [topic, partner] = ['', ''];

beforeAll(async () => {
  coop = await found();
  const nodes = [(await coop.start('alice')).node, (await coop.start('bob')).node];
  await until('a link', () => nodes.every((node) => node.peers().length === 1) || undefined);
  await coop.show('alice', 'open garden:plans');
  await coop.show('bob', 'open garden:plans');
  await coop.show('alice', 'publish garden:plans "beans on Saturday"');
  await until('the note', () => nodes[1]!.said('garden:plans')[0]);
  await coop.show('bob', 'read garden:plans');
  topic = coop.block();
  await coop.show('alice', 'trust set charlie 0.5');
  partner = coop.block();
});
afterAll(() => coop.close());

hasTables(PAGE, { 'a topic for members': () => topic, 'a partner': () => partner, classes });

it('says which names a topic may have', () => {
  const text = textUnder('Topic names');
  const [prefix = 0, shared = 0, local = 0] = numbersIn(
    text,
    /1 to (\d+) characters.*1 to (\d+) characters.*may have (\d+)/,
  );
  const statusOf = (name: string, scope: TopicScope = 'network') =>
    createPolicies(ME, []).objection({ topic: name, scope, access: { access: 'Public' } })?.status;
  const longest = (more: number) => [
    statusOf(`${'a'.repeat(prefix + more)}:b`),
    statusOf(`a:${'b'.repeat(shared + more)}`),
    statusOf(`a:${'b'.repeat(local + more)}`, 'local'),
  ];
  expect(longest(0)).toEqual([undefined, undefined, undefined]);
  expect(new Set(longest(1))).toEqual(new Set(['topic_malformed']));
  expect(statusOf('a-1:aZ_-9')).toBeUndefined();
  const reserved = codesIn(/The prefixes (.*) are reserved/.exec(text)![1]!);
  expect(new Set(reserved.map((each) => statusOf(`${each}:a`)))).toEqual(
    new Set(['topic_reserved']),
  );
});

it('says how long statements last and are kept', () => {
  const { recordsMax, ageMsMax } = TRUST_POLICY.retention ?? RETENTION_DEFAULT;
  const text = inOneLine(pageOf(PAGE));
  expect(text).toContain(`keeps the newest ${recordsMax}, for at most ${ageMsMax / DAY_MS} days`);

  expect(text).toContain(`by default for ${ATTESTATION_DAYS_DEFAULT} days`);
});

it('has the formula of the score', () => {
  const formula = formulaOf(/^ {4}score = (.*)$/m.exec(pageOf(PAGE))![1]!, 'own', 'best');
  const [one, other] = [didOf('one'), didOf('other')];
  const scores = [0, 0.05, 0.3, 0.6, 1];
  const cases = scores.flatMap((own) => scores.flatMap((a) => scores.map((b) => ({ own, a, b }))));
  for (const { own, a, b } of cases) {
    const { trust } = trusting([
      edge(ME, PEER, own),
      edge(ME, one, a),
      edge(one, PEER, b),
      edge(ME, other, 0.2),
      edge(other, PEER, 0.2),
    ]);
    expect(trust.score(PEER)).toBe(formula(own, Math.max(a * b, 0.2 * 0.2)));
  }
  const [a = 0, b = 0, score] = numbersIn(
    textUnder('Trust'),
    /Alice with ([\d.]+) .* Dora with ([\d.]+), .* the score (\d\.\d+)/,
  );
  expect(formula(0, a * b)).toBe(score);
  expect(textUnder('Classes')).toContain(`they give at most ${formula(0, 1)}.`);
});

it('says who is a Partner and who is Known', () => {
  const text = textUnder('Classes');
  expect(text).toContain(`is Known, even with a score below ${floorOf('Known')},`);
  expect(trusting([], {}, [PEER]).trust.classOf(PEER)).toBe('Known');

  const [score, most = 0] = numbersIn(
    inOneLine(sectionOf('cooperative', 'The members')),
    /trust of ([\d.]+) .*? up to (\d+)/,
  );
  const scoresAmong = (count: number) => {
    const members = Array.from({ length: count }, (_, index) =>
      didOf(String(index).padEnd(44, 'x')),
    );
    const genesis = { stewards: members.slice(0, 1) } as unknown as Genesis;
    const whole = withFoundingTrust(genesis, members);
    return whole.ok ? whole.value.trust.map((each) => each.score) : [];
  };
  expect(scoresAmong(most)).toEqual(Array(most * (most - 1)).fill(score));
  expect(scoresAmong(most + 1)).toEqual(Array(2 * most).fill(score));
});

it('has the numbers of conduct', () => {
  const [deeds = [], levels = []] = tablesIn(sectionOf(PAGE, 'Conduct'));
  const after = (done: readonly Deed[]) => {
    const conduct = createConduct();
    for (const deed of done) conduct.noted(0, PEER, deed);
    return conduct.of(0, PEER);
  };
  const changes = deeds.map(([, name = '', change]) => [codesIn(name)[0], Number(change)]);
  expect(Object.fromEntries(changes)).toEqual(
    Object.fromEntries(
      DEEDS.map((deed) => [
        deed,
        expect.closeTo(after(['forged', deed]).value - after(['forged']).value, 6),
      ]),
    ),
  );
  const falling = Array.from({ length: 201 }, (_, count) =>
    after(Array<Deed>(count).fill('unsolicited')),
  );
  expect(levels.map((row) => row.slice(0, 2))).toEqual(
    CONDUCT_LEVELS.map((name) => {
      const { value } = falling.findLast(({ level }) => level === name)!;
      return [`from ${Number(value.toFixed(3))}`, `\`${name}\``];
    }),
  );
  expect(textUnder('Conduct')).toContain(`every ${CONDUCT_HALF_LIFE_MS / 60_000} minutes`);
});

it('says when a peer must wait for a pull', () => {
  const [pulls = 0] = numbersIn(textUnder('How pulls are charged'), /above (\d+) times/);
  const { pullBytesMax, backOffMsMin, backOffMsMax } = BUDGETS.Known;
  const byteQuotas = createByteQuotas({ budget: () => BUDGETS.Known });
  byteQuotas.charge(0, PEER, pulls * pullBytesMax);
  expect(byteQuotas.mayRequest(0, PEER)).toBe(true);
  byteQuotas.charge(0, PEER, 1);
  expect(byteQuotas.pull(0, PEER)).toEqual({ answer: 'wait', waitMs: backOffMsMin });
  expect(byteQuotas.left(backOffMsMax, PEER)).toBe(pullBytesMax - 1);

  const [text, kiB] = [textUnder('How pulls are charged'), pullBytesMax / 1_024];
  expect(text).toContain(`falls by ${kiB} KiB in each _longest wait_ of ${backOffMsMax} ms`);
  expect(text).toContain(
    `${pulls * kiB} KiB, the peer waits ${backOffMsMin} ms, then ${2 * backOffMsMin} ms, and then ${backOffMsMax} ms`,
  );
  expect(text).toContain(`With ${BUDGETS.Known.pullsMax} open pulls`);
});

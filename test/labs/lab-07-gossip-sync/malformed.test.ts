/** What is said of a malformed message, and of an answer that is no list of effects. */
import { describe, expect, it } from 'vitest';
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import { plain } from '#labs/harness/context/layout.ts';
import { eventLines } from '#labs/harness/commands/verdict/trace.ts';
import { createPrinter } from '#labs/harness/grading/child/printed.ts';
import { textOf, whileHearing } from '#labs/harness/world/hearing.ts';
import { signerOf, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { judgeRun } from '#labs/harness/gossip-world/laws.ts';
import { whyMalformed } from '#labs/harness/gossip-world/malformed.ts';
import type { Step } from '#labs/harness/gossip-world/step.ts';
import { play } from '#labs/harness/gossip-world/world.ts';
import { create } from '#solutions/lab-07-gossip-sync/gossip.ts';

const nonce = 'A'.repeat(22);
const author = signerOf('ann').did;

/** @typeTest */
const RIGHT: { readonly [Type in TopicMessage['type']]: Extract<TopicMessage, { type: Type }> } = {
  announce: { type: 'announce', topic: TOPIC, records: [], ids: [] },
  request: { type: 'request', topic: TOPIC, ids: [] },
  response: { type: 'response', topic: TOPIC, records: [], missing: [] },
  digest: {
    type: 'digest',
    topic: TOPIC,
    clock: { [author]: 1 },
    count: 1,
    fingerprint: 'f'.repeat(64),
    nonce,
  },
  'pull-request': {
    type: 'pull-request',
    topic: TOPIC,
    ranges: [{ author, from: 1, to: 2 }],
    maxBytes: 9,
    nonce,
  },
  'pull-response': {
    type: 'pull-response',
    topic: TOPIC,
    records: [],
    done: true,
    truncated: false,
    nonce,
  },
};

const fieldsOf = (message: TopicMessage) =>
  Object.keys(message)
    .filter((field) => field !== 'type')
    .map((field) => [message.type, field, message] as const);

describe.each(Object.values(RIGHT).flatMap(fieldsOf))('%s: %s', (type, field, message) => {
  it('is named where it is missing', () => {
    const { [field]: _, ...rest } = message as unknown as { readonly [field: string]: unknown };
    const expected = { type, reason: `the ${type} lacks \`${field}\`` };
    expect(whyMalformed(message)).toBeUndefined();
    expect(whyMalformed(rest)).toEqual(expected);
    expect(whyMalformed({ ...message, [field]: undefined })).toEqual(expected);
  });

  it('is named where it is of a wrong type', () => {
    const reason = whyMalformed({ ...message, [field]: new Set(['a']) })?.reason;
    expect(reason).toMatch(new RegExp(`^\`${field}\` of the ${type} is a Set; expected \\S`));
  });
});

it.each([
  [
    { ...RIGHT['pull-request'], ranges: [{ author, from: 0, to: 2 }] },
    '`ranges[0].from` of the pull-request is 0; expected at least 1',
  ],
  [
    { ...RIGHT['pull-request'], ranges: [{ author, to: 2 }] },
    'the pull-request lacks `ranges[0].from`',
  ],
  [
    { ...RIGHT['pull-request'], cursor: undefined },
    '`cursor` of the pull-request is undefined; leave the field out',
  ],
  [
    { ...RIGHT['pull-response'], done: 'yes' },
    '`done` of the pull-response is "yes"; expected true or false',
  ],
  [{ ...RIGHT.request, nonce }, 'the request has a field `nonce`, which is not in its contract'],
  [
    { ...RIGHT.request, topic: 'ledger:euros' },
    '`topic` of the request is "ledger:euros"; expected "ledger:hours"',
  ],
  [{ topic: TOPIC }, 'the message lacks `type`'],
  [
    { ...RIGHT.request, type: 'ask' },
    '`type` of the message is "ask"; expected announce, request, response, digest, pull-request, pull-response',
  ],
  [undefined, 'the message is undefined; expected an object with a `type`'],
])('%j', (message, reason) => {
  expect(whyMalformed(message)?.reason).toBe(reason);
});

/** The solution's gossip, with some functions in place of its own. */
const but =
  (change: (gossip: Gossip) => object): CreateGossip =>
  (options) => {
    const gossip = create(options);
    return { ...gossip, ...change(gossip) };
  };

const findingOf = (
  gossip: CreateGossip,
  steps: readonly Step[] = ['write ann', 'part ann ben'],
) => {
  const given = { names: ['ann', 'ben'], steps, seed: '1' } as const;
  return judgeRun(
    given,
    play(given, () => ({ gossip })),
    {},
  );
};

describe('an answer that is no list of effects', () => {
  const left = (answer: unknown) => but(() => ({ left: () => answer }));
  const peer = author;
  it.each([
    [undefined, 'undefined instead of a list of effects'],
    [{ effect: 'log' }, 'a plain object instead of a list of effects'],
    [[undefined], 'undefined inside the list of effects'],
    [[[]], 'a list inside the list of effects'],
    [[false], 'false inside the list of effects'],
    [
      [{ effect: 'sent' }],
      'an effect whose `effect` is "sent"; expected store, deliver, forget, send, broadcast, schedule, log',
    ],
    [
      [{ effect: 'schedule', timer: 'ask' }],
      'a `schedule` effect whose `delayMs` is undefined; expected a number of milliseconds',
    ],
    [
      [{ effect: 'send', peer: 'ben', message: RIGHT.request }],
      'a `send` effect whose `peer` is "ben"; expected the DID of a peer',
    ],
    [
      [{ effect: 'send', peer }],
      'a `send` effect whose `message` is undefined; expected a message',
    ],
    [
      [{ effect: 'broadcast', peers: peer, message: RIGHT.request }],
      /^a `broadcast` effect whose `peers` is "did:key:.*; expected a list of DIDs$/,
    ],
    [[{ effect: 'store' }], 'a `store` effect whose `record` is undefined; expected an entry'],
  ])('%j', (answer, words) => {
    const finding = findingOf(left(answer));
    expect(finding).toMatchObject({
      diagnosis: 'effects-unusable',
      place: { file: 'gossip.ts', symbol: 'left' },
    });
    const returned = finding!.saw;
    if (typeof words === 'string') expect(returned).toBe(words);
    else expect(returned).toMatch(words);
  });

  it.each([
    [[[]], /^take returned a list inside/, /`\.\.\.` is missing/],
    [[undefined], /^take returned undefined inside/, /`return` is missing/],
    [undefined, /^The code of ann/, /`return { fresh, effects }` is missing/],
  ])('does not blame the given publish for %j', (answer, headline, because) => {
    const finding = findingOf(but(() => ({ publish: () => answer })))!;
    expect(finding.headline).toMatch(headline);
    expect(finding.because).toMatch(because);
    expect(JSON.stringify([finding.saw, finding.trace])).not.toContain('publish');
  });

  it('takes what can be gone through like a list', () => {
    const gossip = but(({ publish }) => ({
      *publish(now: number, record: never): Generator<Effect> {
        yield* publish(now, record);
      },
    }));
    expect(findingOf(gossip)).toBeUndefined();
  });

  it.each([
    [but(() => ({ left: undefined })), 'create returned a gossip without the function `left`'],
    [but(() => ({ knowledge: undefined })), /^create returned a gossip without `knowledge`/],
    [(() => undefined) as never, /^create returned nothing/],
  ])('names what create lacks', (gossip, words) => {
    expect(findingOf(gossip)?.saw).toMatch(words);
  });
});

describe('what nodes print', () => {
  const { console, take } = createPrinter(() => 2_000);
  const chatty = but(({ receive, left }) => ({
    receive(now: number, peer: never, message: TopicMessage) {
      if (message.type === 'announce') console['log']!('from', peer, message.records);
      return receive(now, peer, message);
    },
    left(now: number, peer: never) {
      console['log']!(new Set([peer]));
      return left(now, peer).concat(undefined as never);
    },
  }));

  it('stands between the events, with the names of the world', () => {
    const finding = findingOf(chatty);
    const texts = finding!.trace!.map(({ text }) => text);
    expect(texts.slice(-2)).toEqual([
      "ann prints: Set(1) { 'ben' }",
      'the code of ann returns an invalid result',
    ]);
    expect(take().printedByNodes).toMatch(/^ben prints: from ann \[/);
  });

  it('keeps the last of it whole, and shows an object on one line where room is short', () => {
    const printer = createPrinter(() => 100);
    const text = 'ann prints: {\n  a: 1\n}';
    whileHearing(
      (values) => `${textOf(values)} ${text}`,
      () => Array.from({ length: 9 }, (_, index) => printer.console['log']!(index)),
    );
    const last = [5, 6, 7, 8].map((index) => `${index} ${text}\n`).join('');
    expect(printer.take().printedByNodes).toBe(last.slice(last.indexOf('5')));
    expect(eventLines([{ text, printed: true }], plain, 1)).toEqual(['     ann prints: { a: 1 }']);
    expect(eventLines([{ text, printed: true }], plain)).toHaveLength(3);
  });

  it('is left out of a trace where it is much, and not of the run', () => {
    const steps = Array.from({ length: 9 }, () => 'write ann' as const);
    const given = { names: ['ann', 'ben'], steps: [...steps, 'part ann ben'], seed: '1' } as const;
    const run = play(given, () => ({ gossip: chatty }));
    const finding = judgeRun(given, run, {});
    expect(run.events.filter(({ on }) => on === 'print')).toHaveLength(11);
    expect(finding!.trace!.filter(({ printed }) => printed).length).toBeLessThanOrEqual(4);
    expect(finding!.trace!.some(({ printed }) => printed)).toBe(true);
  });
});

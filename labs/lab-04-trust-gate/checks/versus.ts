/**
 * The `versus` comparison of lab 04 (trust gate). It runs the learner's rate limiter and the reference on stories
 * (timed lists of messages) in which all correct limiters give the same answers.
 *
 * No peer has exactly one token left at any time. In the middle of a story, each peer gets a new random class, sends
 * one message, and is idle for a while.
 */
import { comparison, type Comparison, type Point } from '#checkpoint';
import { TRUST_CLASSES, type Peer } from '#given/lab-04-trust-gate';
import type { Random } from '#reference/sim/random.ts';
import { createAccount, type Account } from './accounts.ts';
import {
  createOf,
  endOf,
  play,
  smaller,
  storyText,
  timeLine,
  type Message,
  type Story,
} from './story.ts';

const STORIES = 20;
const MESSAGES = 40;
const PAUSE_MS = 1_000;

const drawStory = (random: Random): Story => {
  const messages: Message[] = [];
  let atMs = 0;
  for (const part of [1, 2]) {
    const peers = ['ann', 'ben', 'cleo'].map((peer) => ({
      peer,
      trust: random.pick(TRUST_CLASSES),
    }));
    if (part === 2) {
      for (const peer of peers) messages.push({ atMs: atMs + PAUSE_MS, ...peer });
      atMs += 2 * PAUSE_MS;
    }
    const accounts = new Map<Peer, Account>(
      peers.map(({ peer, trust }) => [peer, createAccount(trust)]),
    );
    for (let drawn = 0; drawn < MESSAGES; drawn++) {
      if (random.next() < 0.4) atMs += random.integer(60);
      const message = { atMs, ...random.pick(peers) };
      const account = accounts.get(message.peer)!;
      const isHeard = account.expects(atMs);
      if (isHeard === undefined) continue;
      account.note(isHeard);
      messages.push(message);
    }
  }
  return { peersMax: 64, messages };
};

/** Whether all correct limiters give the same answers. This may become false when shrinking removes a message. */
const isDecided = ({ messages }: Story): boolean => {
  const peers = new Map<Peer, Message & { readonly account: Account; readonly sinceMs: number }>();
  return messages.every((message) => {
    const { atMs, peer, trust } = message;
    const last = peers.get(peer);
    if (last && last.trust !== trust) {
      peers.set(peer, { ...message, account: createAccount(trust), sinceMs: atMs });
      return atMs - last.atMs >= PAUSE_MS;
    }
    const { account = createAccount(trust), sinceMs = -Infinity } = last ?? {};
    peers.set(peer, { ...message, account, sinceMs });
    const isHeard = account.expects(atMs);
    account.note(isHeard === true);
    return isHeard !== undefined && atMs - sinceMs >= PAUSE_MS;
  });
};

export const versus: Comparison = comparison<Story>({
  noun: 'schedule',
  place: { file: 'trust.ts', symbol: 'createLimiter' },
  inputs: ({ random }) => Array.from({ length: STORIES }, () => drawStory(random)),
  observe(parts, story) {
    const lines = timeLine(story, play(createOf(parts), story));
    const { messages } = story;
    const points = lines.map(({ atMs, text }, index): Point => {
      const own = lines
        .slice(0, index)
        .filter((_, at) => messages[at]!.peer === messages[index]!.peer);
      return { at: `${atMs} ms`, shows: { message: text }, before: endOf(own) };
    });
    return { points };
  },
  inputText: storyText,
  smaller: (story) => smaller(story, Infinity).filter(isDecided),
});

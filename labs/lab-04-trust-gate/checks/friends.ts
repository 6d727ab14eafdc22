/** Friends when memory is full: strangers do not evict them, and a new friend is admitted all the same. */
import type { Finding } from '#checkpoint';
import { RATES, type CreateLimiter, type Peer, type TrustClass } from '#given/lab-04-trust-gate';
import { createAccount, type Account } from './accounts.ts';
import { callText, endOf, play, timeLine, type Answers, type Story } from './story.ts';
import { many, sends } from './story-check.ts';
import { timesText } from './feedback.ts';

/** In each round, Zoe sends one message with each of her keys, and then each friend sends some. */
export interface Friends {
  readonly kind: 'friends';
  /** The class of the friends. The default is Known. */
  readonly trust?: TrustClass;
  readonly peersMax: number;
  readonly friends: number;
  readonly keys: number;
  readonly rounds: number;
  /** Between the messages of two peers. */
  readonly everyMs: number;
  /** Messages of each friend in a round, at one moment. */
  readonly atOnce: number;
  /** The friends were Isolated, have been Known for a second, and have used up their burst before the first round. */
  readonly wereStrangers?: boolean;
}

const NAMES = ['ann', 'ben', 'cleo', 'emil', 'fay'];

const storyOf = (told: Friends): Story => {
  const { peersMax, keys, rounds, everyMs, atOnce, wereStrangers, trust = 'Known' } = told;
  const friends = NAMES.slice(0, told.friends);
  const before = wereStrangers
    ? friends.flatMap((peer) => [
        ...sends(peer, 'Isolated', [0]),
        ...sends(peer, trust, [1_000, ...many(RATES[trust].burst, () => 2_000)]),
      ])
    : [];
  const beginMs = wereStrangers ? 2_000 : 0;
  const peers = [...many(keys, (key) => `zoe-${1 + key}`), ...friends];
  const messages = many(rounds * peers.length, (turn) => {
    const peer = peers[turn % peers.length]!;
    const isFriend = friends.includes(peer);
    const times = many(isFriend ? atOnce : 1, () => beginMs + turn * everyMs);
    return sends(peer, isFriend ? trust : 'Isolated', times);
  });
  return { peersMax, messages: [...before, ...messages.flat()] };
};

/** Whether each message is admitted. */
export const playFriends = (create: CreateLimiter, friends: Friends): Answers =>
  play(create, storyOf(friends));

/** The story in a sentence. */
export const friendsText = (told: Friends): string => {
  const { peersMax, friends, keys, rounds, everyMs, atOnce, wereStrangers, trust = 'Known' } = told;
  const names = NAMES.slice(0, friends).join(', ');
  const zoe = keys > 0 ? `Zoe with ${keys} keys and ` : '';
  const pace = everyMs === 0 ? 'all at one moment' : `one every ${everyMs} ms`;
  return [
    `memory for ${peersMax} peers`,
    ...(wereStrangers
      ? [`${names} was Isolated, has been ${trust} for a second, and sends a whole burst`]
      : []),
    `${zoe}${names} (${trust}) send in turn, ${rounds} times, ${pace}`,
    ...(atOnce > 1 ? [`each time, ${names} sends ${atOnce} messages`] : []),
  ].join('; ');
};

export const judgeFriends = (friends: Friends, answers: Answers): Finding | undefined => {
  const story = storyOf(friends);
  const accounts = new Map<Peer, Account>();
  for (const [index, { atMs, peer, trust }] of story.messages.entries()) {
    if (trust === 'Isolated') continue;
    const account = accounts.get(peer) ?? createAccount(trust);
    accounts.set(peer, account);
    const expected = account.expects(atMs);
    const isHeard = answers[index] === true;
    account.note(isHeard);
    if (expected !== !isHeard) continue;
    const until = { ...story, messages: story.messages.slice(0, index + 1) };
    const trace = endOf(timeLine(until, answers), expected ? 'keeps to the rate' : 'one too many');
    const common = { input: friendsText(friends), trace, call: callText(story, index) };
    return expected
      ? {
          ...common,
          diagnosis: 'friends-are-refused',
          headline: `${peer} is a friend, keeps to the rate, and is dropped`,
          saw: `the last message of ${peer} is dropped`,
          expected: 'it is admitted',
          because:
            friends.keys > 0
              ? 'a friend gets its whole burst during an attack too, and does not pay for what strangers have sent'
              : friends.friends > friends.peersMax
                ? 'a new friend gets in: another has been idle until its bucket was full, so evicting it loses nothing'
                : 'friends may use all of the memory',
        }
      : {
          ...common,
          diagnosis: 'friend-with-keys',
          headline: `${peer} is admitted ${timesText(story, answers, index, trust)}`,
          saw: `the last message of ${peer} is admitted`,
          expected: 'it is dropped',
          because:
            'a friend keeps its bucket while strangers come and go, or their keys would bring it new tokens',
        };
  }
  return undefined;
};

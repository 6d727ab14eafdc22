/**
 * The hints of lab 04 (trust gate). Each check has three: how to think about the task, the idea, and the steps, but
 * never the code. Hints for known mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

const SLOTS =
  'Think of peersMax slots, each with one bucket. Strangers share a limit if a slot gains no tokens when a new stranger takes it over. A new friend needs a full bucket, and keeps its slot until it has been idle for a while.';

const WHOLE_POLICY = 'One way: if the Map has peersMax peers and a new one comes, evict the stranger that was idle longest; if there is no stranger, the friend that was idle longest. But a new stranger does not evict a friend that has sent something in the last second: drop the message, and evict nobody. (A time in the future comes from a clock that was set back, and does not count.) A new stranger inherits the whole bucket of the evicted peer, with its tokens and its time. A new friend always gets in, with a full bucket. A Map keeps the order in which keys were set, so delete and set a peer at each message, and the first one was idle longest.';

const KEEP_BUSY_FRIENDS =
  'Let a new stranger evict a friend only if that friend has sent nothing for a second, however many tokens it has. Otherwise the new stranger takes over the bucket of another stranger, with its tokens and its time. If there is none, drop the message and evict nobody.';

export const hints: Hints = {
  '04.1': [
    'Three numbers cut the line from 0 to 1 into four parts. To which part does each of the three numbers belong?',
    'The class of a score is the highest one that begins at the score or below it.',
    'Ask from the top: is the score at least 0.7? If not, at least 0.4? If not, at least 0.1? Otherwise it is Isolated.',
  ],
  '04.2': [
    'Count the ways to get true. Everything else is false, also what nobody has thought of.',
    'There are three rules that you know. For TrustGated the order of the classes counts, and TRUST_CLASSES has it. What does indexOf return for a word that is not in the list?',
    'Return true for Public. For Private, look for the peer in allowed. For TrustGated, first make sure that minTrust is in TRUST_CLASSES, and then compare the two indexes. At the end, return false.',
  ],
  '04.3': [
    'Write down on paper how many messages ann may still send: at the start, after each message, after 50 ms, after an hour.',
    'These are the tokens in her bucket. Keep their number, with the time at which it was right. It grows with time, and never above burst. It need not be a whole number.',
    'For each message: add the tokens that have flowed in since the last one (passed milliseconds x perSecond / 1000), but keep at most burst, and remember now. If 1 or more is left, take 1 away and return true. Otherwise take nothing away and return false. A new peer begins with burst.',
  ],
  '04.4': [
    'Who pays for a message? Only the peer that has sent it.',
    'Keep one bucket for each peer, in a Map with the peer as its key.',
    'Create the Map inside createLimiter: one program can have several limiters, and each has a Map of its own.',
  ],
  '04.5': [
    'What is `now` minus the last time, if somebody has set the clock back by an hour?',
    'A negative duration must not take anything away. And the next message comes a moment after this one: from which time do you count then?',
    'Count a duration below 0 as 0. Remember `now` as the new time in any case, also if it is earlier than the old one.',
  ],
  '04.6': [
    'A peer has used up its burst as Isolated, and then it is Known. How many messages may it send at this moment?',
    'A new class changes how fast the bucket refills, and how many tokens it holds. It does not change how many are left, except if that is more than the new burst.',
    'Keep one bucket for each peer, whatever its class is, and remember the class of the last message. First refill at the old rate. Then keep at most the burst of the new class. Then remember the new class.',
  ],
  '04.7': [
    'A peer has emptied its bucket, and you evict it. What happens at its next message? And whom can one person evict with a thousand keys?',
    SLOTS,
    WHOLE_POLICY,
  ],
  '04.8': [
    'Go through the messages one by one. How many tokens has ann before each of them?',
    'She begins with 2. An admitted message takes 1 away. Every 100 ms bring 1 back, and 50 ms bring a half. She never has more than 2.',
    'Write a table with a line for each message: the time since the line before, the tokens now (at most 2), admitted or dropped. A message is admitted only with 1 token or more. A dropped message takes nothing away.',
  ],
  '04.9': [
    'Use up the burst first. Then make the limiter believe that it is the first time.',
    'new-class-new-burst: what happens to a peer that has sent all it may, and then gets another class? forgets-the-silent: two peers are remembered, so how many others must send something?',
    'new-class-new-burst: a peer sends its burst, changes its class, and sends the burst of the new class. Together that must be more than the better class allows. forgets-the-silent: a peer sends its burst, two others send one message each, and the first one sends again.',
  ],
};

export const hintsByDiagnosis: HintsByDiagnosis = {
  'border-belongs-below': [
    'This score is exactly a threshold. Which class begins there?',
    'Compare with >=: 0.1 is already Known, 0.4 is Partner, and 0.7 is Federated.',
  ],
  'public-is-closed': ['Return true for a Public topic before you look at the peer or its class.'],
  'private-by-class': [
    'A Private topic asks one question: is this peer in the list?',
    'Return whether allowed includes the peer. Make no exception for a high class or an empty list.',
  ],
  'wrong-order-of-classes': [
    'Which is higher, Partner or Federated? The alphabet has another order than TRUST_CLASSES.',
    'Admit the peer if minTrust is in TRUST_CLASSES, and the index of trust there is at least that of minTrust.',
  ],
  'unknown-rule-is-open': [
    'Which line of mayEnter answers if the rule is undefined, or has an access that you do not know?',
    'Test for each of the three known kinds by name, and return false in every other case.',
  ],
  'no-answer': [
    'Follow this input through your function, and make that path return true or false. A path without a return gives undefined.',
  ],
  'heard-too-often in 04.3': [
    'Print the tokens at each message of this run. Where does ann have more than you count on paper?',
    'A bucket begins with burst, and never holds more. It gains only elapsed milliseconds x perSecond / 1000, and each millisecond counts once, so store the time with every refill. A message needs a whole token, and takes it. Correct the one that your printed numbers contradict.',
  ],
  'refused-within-the-rate in 04.3': [
    'Print the tokens at each message of this run. Where does ann have fewer than you count on paper?',
    'A bucket begins with burst. It gains elapsed milliseconds x perSecond / 1000, without rounding. Exactly 1 token is enough for a message, and a dropped message costs nothing. Correct the one that your printed numbers contradict.',
  ],
  'takes-from-others': [
    'Which number in your limiter did the other peers change, before this peer was dropped?',
    'While memory has room, let only the bucket of the sender decide. Look it up by the whole key: not by the class, a part of the key, or a hash.',
  ],
  'state-outside-create': [
    'One limiter alone is right. Which variable do two calls of createLimiter both use?',
    'Move every Map and every variable that changes into createLimiter, above the function that it returns.',
  ],
  'more-by-the-clock': [
    'Print the elapsed time at each message after the jump. How often does the jump count?',
    'Store `now` at every message, also if it is earlier than the stored time. Count a duration below 0 as 0, and keep at most burst.',
  ],
  'class-brings-a-burst': [
    'Print the tokens before and after the class changes. Where do the additional ones come from?',
    'Keep the same bucket when the class changes, and add no tokens for the change. Only cut them to the new burst.',
  ],
  'silenced-by-the-class': [
    'Print the tokens before and after the class changes. Where do the missing ones go?',
    'When the class changes, the peer keeps its tokens and the refill since its last message, up to the new burst.',
  ],
  'keeps-the-old-class': [
    'What does your limiter still hold from the earlier class: its rate, its burst, or a debt?',
    'Take the class from `trust` at every message, also at a dropped one. Carry over only the tokens that are left: at least 0, and at most the new burst.',
  ],
  'remembers-everybody': [
    'Every key of this run is still in one of your Maps, Sets or lists. When a new peer finds peersMax others, which one can go?',
    SLOTS,
    WHOLE_POLICY,
  ],
  'evicts-too-late': [
    'Your limiter has a bound, but it is too high. How many keys does it hold after it has added a new one?',
    'Memory is full as soon as it holds peersMax keys, in all your collections together. Test that with >=, before you add the new key.',
  ],
  'friends-beyond-memory': [
    'With strangers alone, your bound holds. Who leaves when a friend comes, or when a stranger becomes a friend?',
    'Count strangers and friends together against peersMax. If memory is full, a new friend evicts a stranger, or else the friend that was idle longest. If a new stranger can evict nobody, drop its message and do not store it.',
  ],
  'keys-in-turn': [
    'Add up the tokens of all strangers before and after a new key finds the memory full. Why does the sum grow?',
    'Your limiter cannot tell a new stranger from the evicted one with another key. Treat the two as one peer.',
    'When a new stranger evicts a stranger, give it the bucket of that stranger, with its tokens and its time. Then refill and charge that bucket as for any other message.',
  ],
  'keys-among-friends': [
    'This run has friends in it. Which bucket pays for a new stranger that comes after them?',
    'A friend evicts a stranger whose bucket is empty. If a stranger soon gets that slot back, it has new tokens. Waiting until the bucket of the friend is full does not help, because that can take as little as 5 ms.',
    KEEP_BUSY_FRIENDS,
  ],
  'crowd-without-limit': [
    'The short attacks pass. What does your limiter do only with a larger memory, or after many messages?',
    'Each removed bucket leaves a free slot, where the next stranger begins with a full one. Remove a peer in that way only if it has sent nothing for a second. In every other eviction, a new stranger takes over the bucket of a stranger, with its tokens and its time.',
  ],
  'closed-for-good': [
    'Memory is full of peers that have sent nothing for 2 s. How many tokens would they have now, and how many does dora get?',
    'If memory is full, first look for a peer that has sent nothing for a second. Evict it, and give the new peer a full bucket. If there is none, go on as you do now.',
  ],
  'idle-friends-stay': [
    'Here friends have filled the memory, and then stopped sending. When does one of them leave?',
    'The time of its last message tells an idle friend from a busy one. Its tokens do not, because a busy friend often has a full bucket too.',
    'Before you drop a new peer for lack of room, look for a friend that has sent nothing for a second. Evict it, and give the new peer a full bucket. Measure that time with Math.abs, because the clock can be set back.',
  ],
  'friend-with-keys': [
    'ann has used her tokens, and has new ones after strangers have come. What has happened to her bucket?',
    `A peer is a friend if its latest message had a class above Isolated. ${KEEP_BUSY_FRIENDS}`,
  ],
  'friends-are-refused': [
    'Strangers have filled the memory, and then a friend comes. Which bucket does the friend get?',
    'Somebody has vouched for a friend, so Zoe cannot make such keys. A new friend can have tokens that a new stranger cannot.',
    'Give a new friend a full bucket of its own class, and let nothing else limit it. To make room, evict a stranger, or else the friend that was idle longest. These tokens must not reach strangers: none may evict the friend until it has sent nothing for a second.',
  ],
};

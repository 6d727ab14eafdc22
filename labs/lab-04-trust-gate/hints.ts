/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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
    'Two decisions are yours, and each has several answers. The first: whom do you evict? Prefer a stranger, and give a stranger the place of a friend only after a long idle time. A full bucket is not enough: a busy friend has one after a few milliseconds, returns, and evicts an empty one, so each turn brings strangers new tokens. The second: with how many tokens does a stranger begin, if your memory is full of busy peers?',
    'One way: if the Map has peersMax peers and a new one comes, evict the stranger that was idle longest; if there is no stranger, the friend that was idle longest. But a new stranger does not evict a friend that has sent something in the last second: drop the message, and evict nobody. (A time in the future comes from a clock that was set back, and does not count.) A new stranger inherits the whole bucket of the evicted peer, with its tokens and its time. A new friend always gets in, with a full bucket. A Map keeps the order in which keys were set, so delete and set a peer at each message, and the first one was idle longest.',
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

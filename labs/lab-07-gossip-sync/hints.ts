/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '07.1': [
    'After the exchange, both nodes store what either of them stored. Look at one author: left has 3 of her entries, right has 5. How many do both have now?',
    'For each author, the larger of the two counters stays. An author can be missing in one of the vectors.',
    'The copy of the left vector is there already. Go through the counters of the right vector. Where the copy has less, or nothing, set the larger number.',
  ],
  '07.2': [
    'There are four answers. Two questions with yes or no have four results.',
    'Does left count an entry that right does not? And the other way round? Remember authors that only one of the vectors has.',
    'Write one small function: is any counter of the first vector larger than the same counter of the second? Call it in both directions. Twice no is equal, twice yes is concurrent.',
  ],
  '07.3': [
    'The causal history of an entry is its parents, and the causal history of each parent.',
    'The vectors of the parents are there. Which of your functions makes one vector of several?',
    'Merge all of them, beginning with an empty vector. Then, in a copy of the result, set the counter of the author to the number of this entry.',
  ],
  '07.4': [
    'If no entry ever enters before its parents, no gap can arise later. So everything depends on add.',
    'Two questions decide about an entry: does the log have all its parents, and is it the next one of its chain? Each question catches entries that the other one lets through.',
    [
      'missing: the ids of linksOf that the log lacks, each once.',
      'add: refuse an entry that the log has, that has a missing parent, or that does not fit. It fits if previous is by the same author and has the number before (null for number 1), and if all parents are by other authors.',
      'clock: for each author the largest number in the log. Without gaps this is enough.',
    ].join('\n'),
  ],
  '07.5': [
    'Own entries, announced ones, answers to requests: all come in through take. What differs between an entry that is new here, and a copy?',
    'First find out which records are genuine and new. Add those to the waiting ones, and see which can enter the log now. Only these are announced. A copy does not enter, so it is not passed on.',
    [
      'take: open each claim; a refusal becomes a note. Add the records to waiting, then settle. Return store and deliver for each record that entered the log, then announce these records.',
      'open: look at the claimed id first, then at records.open, the topic and the author.',
      'settle: move the records without a missing parent into the log. Repeat this until no record moves.',
      'announce: if there is such a record, one broadcast to a few listeners, without the peer that sent the records. If pace.sooner() gives a time, set the timer digest to it.',
    ].join('\n'),
  ],
  '07.6': [
    'ben gets ann#3 from cleo, and ann#2 is missing. Which node surely has ann#2?',
    'A waiting entry references its missing parents. The peer that sent it should have them: ask there, by id. Any message can be lost, so set a timer with every request.',
    [
      'take: after settling, ask the sender for the ids that are missing now and were not missing when take began. Leave the others to the timer: a peer that sends the same wrong entry again and again must not be asked each time.',
      'ask: send a request, and set the timer ask to requestRetryMs. If the peer is this node itself, only set the timer.',
      'answer: a response with the records that the log has, and the other ids in missing.',
      'askAgain: if something is missing, call ask for all of it with a random listener, if there is one.',
    ].join('\n'),
  ],
  '07.7': [
    'Nobody notices that a message was lost. So nodes must compare what they store even if nothing seems wrong.',
    'reconciliation.compare says whether this node is behind a digest or ahead of it. If it is behind, it pulls. If it is ahead, the other node cannot know that: tell it. If every digest is answered with a digest, this never ends.',
    [
      'elapsed: send a digest to a few listeners, ask again for what is missing, and set the timer digest again.',
      'compare: if behind, only pull. Otherwise tell if ahead, and announce the ids of offer, if there are any.',
      'pull: if request gives ranges, send them with a new nonce, and keep nonce and claim in pulls.',
      'serve: send the result of reconciliation.serve for the maxBytes of the request, with its nonce and done: true.',
      'pulled: if the nonce is not that in pulls, only note response_unsolicited. Otherwise take the records. After the last piece, forget the pull. If this piece brought something into the log, pull again with the same claim.',
    ].join('\n'),
  ],
  '07.8': [
    'The connection is back, and both nodes notice. What does each of them not know about the other? And what happens if both send a digest at the same moment?',
    'The next digest would repair it, but that can take 80 seconds. Why wait? But each node can now be behind and ahead at once. If it answers a digest with a pull and a digest, the other node does the same, and each new pull replaces the last one before its answer comes: a livelock.',
    ['joined: after the peer is added to the listeners, return one digest to this peer.', 'compare: a node that is behind only pulls, also if it is ahead too.'].join('\n'),
  ],
  '07.9': [
    'The properties are the same as before, with all faults at once. Read the trace from the marked line upwards.',
    'Look for state that outlives its reason: a request without an answer, an entry that waits for something that no peer has, a timer that nobody set again.',
    'giveUp: remove from waiting each entry that has one of the absent ids as a missing parent. Then remove the entries that reference a removed one, and so on. If the entry exists anywhere, a pull brings it with everything that was removed.',
  ],
  '07.10': [
    'One answer has a limited size. What does the late node know after the first answer that it did not know before?',
    'A pull says in maxBytes how long the answer may be, and serve keeps to that for any peer. The first answer brings the beginning of what is missing. The digest that was the reason for the pull is still right about the rest.',
    'pulled: if the last piece of an answer brought something into the log, compute the request again from the same claim. If it has no ranges any more, everything is here.',
  ],
  '07.11': [
    'A peer can send anything. Which parts of a message do you use without a check?',
    'Every record passes open, whatever message brought it, and each refusal becomes a note. The id that an unverified record states proves nothing. A digest leads to requests, never to a change of the version vector. And an entry can be genuine and still fit no chain.',
    [
      'open: look whether a claim is an object before you read its fields; claimedId does this.',
      'take: if more than waitingMax entries still wait after settle, the oldest ones leave.',
      'settle: an entry that has no missing parent and that log.add refuses leaves waiting too. Otherwise it stays there for ever.',
      'take, settle: if a genuine entry is refused for good, call giveUp with its id. A forged record is no reason for that.',
    ].join('\n'),
  ],
  '07.12': [
    'Draw three lines, one for each node. After every step: which nodes can reach each other, directly or through the third?',
    'All nodes that can reach each other store the same entries. When two groups meet, they become one group.',
    'For the order of two entries, write down what each author stored when it wrote. If one author stored the other entry, that entry is before its own. If neither did, they are concurrent.',
  ],
  '07.13': [
    'Both faults show only where there is a gap: an entry arrives, and the one before it is not there. What does each of the two nodes do with the entry that arrived?',
    'If the same steps harm both nodes, they do not tell the two faults apart. So ask what can still repair the harm: a digest, or the missing entry itself. Which of the two nodes does each of these help?',
    'The third node passes entries on, so an entry must miss both ways to the node that shall lack it. A digest comes after about 10 seconds. For each fault, let happen what helps the other node and not this one. Read the list of steps again: a push can fail in more than one way.',
  ],
  '07.14': [
    'The three nodes do the same things in turn. Which of them never does something that the other two do?',
    'npm run lab 07 case 07.14 ann shows the lines about one node. Compare what each node announces, tells, asks and answers.',
    'After a lost push, look for a request by id. After each wait, look for a pull of a range, and for the answer to it.',
  ],
};

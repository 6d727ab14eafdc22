/**
 * The hints of lab 07 (gossip sync). Each check has three: how to think about the task, the idea, and the steps, but
 * never the code. Hints for known mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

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
    'Three questions decide about an entry: is it new, does the log have all its parents, and does it fit? Without gaps, one number for each author says what the log has.',
    [
      'missing: the ids of linksOf that the log lacks, each once.',
      'add: refuse an entry that the log has, that has a missing parent, or that does not fit. It fits if previous is by the same author and has the number before (null for number 1), and if all parents are by other authors.',
      'clock: for each author the largest number in the log. Without gaps this is enough.',
    ].join('\n'),
  ],
  '07.5': [
    'Own entries, announced ones, answers to requests: all come in through take. What differs between an entry that is new here, and a copy?',
    'First find out which entries are new. Add those to the waiting ones, and see which can enter the log now. Only these are announced. A copy does not enter, so it is not passed on.',
    [
      'take: open each incoming entry, and skip those that it refuses. Add the entries to waiting, then call addReady. Return store and deliver for each entry that entered the log, then announce these entries.',
      'addReady: move the entries without a missing parent into the log. Repeat this until no entry moves.',
      'announce: if there is such an entry, one broadcast to a few listeners, without the peer that sent the entries.',
    ].join('\n'),
  ],
  '07.6': [
    'ben gets ann#3 from cleo, and ann#2 is missing. Which node surely has ann#2?',
    'A waiting entry references its missing parents. The peer that sent it should have them: ask there, by id. Any message can be lost, so set a timer with every request.',
    [
      'take: after addReady, ask the sender for the ids that are missing now and were not missing when take began. Leave the others to the timer.',
      'ask: send a request, and set the timer ask to requestRetryMs. If the peer is this node itself, only set the timer.',
      'answer: a response with the entries that the log has, and the other ids in missing.',
      'askAgain: if something is missing, call ask for all of it with a random listener, if there is one.',
    ].join('\n'),
  ],
  '07.7': [
    'Nobody notices that a message was lost. So nodes must compare what they store even if nothing seems wrong.',
    'reconciliation.compare says whether this node is behind a digest or ahead of it. If it is behind, it pulls. If it is ahead, the other node cannot know that: tell it. If every digest is answered with a digest, this never ends.',
    [
      'elapsed: send a digest to a few listeners, ask again for what is missing, and set the timer digest again.',
      'compare: if behind, only pull. Otherwise send a digest if ahead, and announce the ids of offer, if there are any.',
      'pull: if request gives ranges, send them with a new nonce, and keep nonce and digest in pulls.',
      'serve: send the result of reconciliation.serve for the maxBytes of the request, with its nonce and done: true.',
      'pulled: if the nonce is not that in pulls, only note response_unsolicited. Otherwise take the entries. After the last piece, forget the pull. If this piece brought something into the log, pull again with the same digest.',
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
    'pulled: if the last piece of an answer brought something into the log, compute the request again from the same digest. If it has no ranges any more, everything is here.',
  ],
  '07.11': [
    'A peer can send anything. Which parts of a message do you use without a check?',
    'Every entry passes open, whatever message brought it, and each refusal becomes a note. The id that an unverified entry states proves nothing. A digest leads to requests, never to a change of the version vector. And an entry can be genuine and still fit no chain.',
    [
      'open: look at claimedId first, then at records.open, the topic and the author.',
      'take: each refusal becomes a note. If more than waitingMax entries still wait after addReady, the oldest ones leave.',
      'addReady: an entry that has no missing parent and that log.add refuses leaves waiting too. Otherwise it stays there for ever.',
      'take, addReady: if a genuine entry is refused for good, call giveUp with its id. A forgery is no reason for that.',
      'take, pulled: ask only for ids that were not missing before, and pull again only if the answer brought an entry into the log.',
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
    'The third node passes entries on, so an entry must miss both ways to the node that shall lack it. A digest comes after about 10 seconds. For each fault, let happen what helps the other node and not this one. A push can fail in two ways: lose ann ben loses it, and late ann ben delays it until half a second of a wait has passed.',
  ],
  '07.14': [
    'The three nodes do the same things in turn. Which of them never does something that the other two do?',
    'Read the lines about one node: choose it under "All that happened" in the browser, or type npm run lab 07 questions 07.14 ann in a terminal. Compare what each node announces, tells, asks and answers.',
    'After a lost push, look for a request by id. After each wait, look for a pull of a range, and for the answer to it.',
  ],
};

export const hintsByDiagnosis: HintsByDiagnosis = {
  // Step 1
  'changes-its-input': [
    'Look for a set or delete on an argument, or on a vector in links. Make a copy with new Map(...), and change that.',
  ],
  'result-changes-later': ['Two calls return the same Map. Create the result inside the function.'],
  'no-clock': ['Return a Map. A plain object or a list of pairs is no vector here.', 'get returns undefined for an absent author, and arithmetic with that gives NaN. Write ?? 0 after it.'],
  'merge-forgets-author': [
    'An author can be in only one of the two vectors. Decide author by author, and let an absent counter count as 0.',
  ],
  'merge-overwrites': [
    'Where both vectors have an author, compare the two counters before you set one. The larger one stays.',
  ],
  'merge-invents': [
    '{ann 2} and {ann 3} count the same first two entries. Keep the larger counter, and never set a 0.',
  ],
  'record-leaves-itself-out': [
    'The parents cannot know of this entry. As the last step, set the counter of its author to sequence.',
  ],
  'record-forgets-its-past': [
    "Each vector in links counts, and so does each author in it. The counter of the entry's own author is sequence, whatever the parents count.",
  ],
  'missing-is-wrong': [
    'The parents are previous and all of parents; linksOf lists them together. Keep those that held lacks, and remove repetitions with a Set.',
  ],
  'changes-the-entry': [
    'Look for a push or a sort on record.parents. linksOf gives you a list of your own.',
  ],
  'wrong-type': [
    '`missing` returns an array, `add` a boolean, and `clock` a Map. Look at each return of this function; [...set] makes an array of a Set.',
    'A counter of NaN comes from arithmetic with undefined, which get returns for an absent author.',
  ],
  'takes-over-a-hole': [
    'Before add changes anything, it has to ask missing. One missing parent is a reason to refuse.',
  ],
  'takes-twice': ['add returns true only for news. Refuse an entry whose id the log has.'],
  'takes-what-does-not-follow': [
    'All parents of this entry are there, but it does not continue its chain. Let add refuse an entry that does not fit, as the line because describes it.',
  ],
  'refuses-the-next': [
    "Decide by the entry's id and its parents, and not by the version vector. Two different entries with one number both enter.",
  ],
  'held-is-wrong': [
    'Put an entry into held exactly when add returns true, with its id as the key.',
  ],
  'clock-behind': [
    'A counter is the largest sequence of its author, compared as a number. The entry that was added last need not have it.',
  ],
  'clock-over-a-hole': [
    'Take the largest sequence among the entries in held. A refused entry does not count, and neither does the number of entries.',
  ],

  // Step 2
  'effects-unusable': [
    'Every path through the function must return a flat list of effects, and a delay must be a number. Look for a missing return or spread, and for a pace.sooner() that gave undefined.',
  ],
  'message-malformed': [
    'Compare the field in the line saw with the tables in lookup.md. Every message has type and topic, and every list is an array, also an empty one.',
  ],
  'delivered-unstored': [
    'For each new entry, put the effect store into the list before the effect deliver.',
  ],
  'said-before-stored': [
    'An entry may go into a message only if it is in the log and has had its effect store. That excludes the waiting ones.',
  ],
  'delivered-twice': ['Deliver what entered the log in this call, and not what arrived.'],
  'stored-twice': [
    'A copy got through. Refuse an entry for which isHere is true, and count it as new only if log.add returns true.',
  ],
  'stores-what-is-old': [
    'addReady returns only the entries that entered in this call. Begin each call with an empty list.',
  ],
  rebroadcast: [
    'What would stop a rumor in a ring of three nodes?',
    'Announce what addReady returns, and not what arrived. A copy does not enter the log, so it ends there.',
  ],
  'announces-nothing': [
    'take also calls announce when nothing was new. Return no message if fresh is empty.',
  ],
  'told-the-bringer': [
    'Remove the sender, `from`, from the listeners before you choose among them.',
  ],
  'not-pushed in announce': [
    'Find the last node in the trace that has the entry. Did it announce it to nobody, or to too few?',
    'If to too few: leave out the sender first, and then tell at least two listeners. If to nobody: follow that entry from addReady into `records` of the message. Each entry of fresh belongs there, whether it came from this node, a peer or a file.',
  ],
  'pushes-to-who-left': [
    'left deletes exactly this peer from listeners, and nobody if it is no listener. Choose from that set anew for each push.',
  ],
  'effect-before-cause': ['Deliver entries in the order in which log.add accepted them.'],
  'left-waiting': [
    'ann#2 and ann#3 wait, and ann#1 arrives. How many entries can enter now?',
    'Each entry that enters can free another one. Let addReady repeat until no waiting entry has all its parents.',
  ],
  'drops-what-waits': [
    'The entry that came too early is the only sign that another one was lost.',
    'Keep it in waiting, and call ask with missing() and the sender.',
  ],
  'waits-without-asking': [
    'The entry waits, but no request goes out. After addReady, take has to return the effects of ask for each parent that has become missing in this call, also if nothing entered the log.',
  ],
  'dropped-on-arrival': [
    'Print waiting before and after the arrival of this entry. It must reach waiting, also if a parent is missing, and leave it only through log.add or giveUp.',
  ],
  'stores-other-entries': [
    'The usual runs work, and the line because names the special case of this one. Print waiting and your effects at each of its inputs, and find the first that differs from what you expect.',
  ],
  'stores-other-entries in ask': [
    'If peer is self, send nothing, but set the timer ask. Then askAgain chooses a listener.',
  ],
  'asks-once': [
    'Who tells your node that its request was lost?',
    "Nobody does. Return later(settings.requestRetryMs, 'ask') together with each request. A much longer delay leaves the gap open for too long.",
  ],
  'rings-without-asking': [
    'As long as missing() has ids, askAgain has to send a request to a listener, and set the timer again.',
  ],
  'stops-asking': [
    'A timer runs out once. Set the timer ask with every request, also with a repeated one, and with the first after a time without listeners.',
  ],
  'asks-who-is-gone': [
    'Choose the peer anew for each retry, among the present listeners. The author or the first sender may be out of reach.',
  ],
  'request-unanswered': [
    'The request arrived, and the entry did not come back. answer sends the peer a response, with asJson(read(id)) for each id that the log has.',
  ],
  'answers-in-part': [
    'Answer every id of every request. Set no limit, and do not remember what a peer got before.',
  ],
  'answers-without-a-word': [
    'Each requested id that the log lacks goes into missing, also that of a waiting entry. Send the response even if it has no entry.',
  ],
  'denies-what-it-holds': [
    'Split the ids with log.has: an id is in `records` or in `missing`, never in both.',
  ],
  'leaving-empties-the-room': [
    'Another peer may have the missing parent. Do not change waiting in left.',
  ],

  // Step 3
  'never-compares-notes': [
    'Follow the timer digest. Who sets it again after it has run out, and which listeners get a digest then?',
    'elapsed sets the timer digest again each time, also if nobody listens. Choose the listeners anew each time, for example with few.',
  ],
  'digests-too-rare': [
    'Setting the timer digest replaces its old time. Outside of elapsed, set it only to a time from pace.sooner(). In elapsed, always send digests, and set it to at most two minutes.',
  ],
  'rings-without-pause': [
    'A delay is in milliseconds. Pass pace.next() or settings.requestRetryMs to later unchanged.',
  ],
  'behind-and-silent': [
    'behind means that this node lacks entries. Whenever it is true, compare returns the effects of pull, with all ranges of reconciliation.request.',
  ],
  'believes-digests': [
    'A digest says what the peer has. Keep it apart from your own vector, which only log.add changes.',
  ],
  'announces-to-a-digest': [
    'Send no entries in answer to a digest. A peer that is behind needs your digest, and then pulls.',
  ],
  'not-pushed in compare': [
    'If offer has ids, send them to this peer in an announce with `records: []`. Do so also if the node is neither behind nor ahead.',
  ],
  'endless-talk in compare': [
    'Two nodes run your compare. After which digest does one of them send nothing?',
    'Answer with a digest only if this node is ahead and not behind.',
  ],
  livelock: [
    'Each node is behind and ahead at once. What does your compare send then, and what does that make the other node send?',
    'In compare, a node that is behind only pulls, also if it is ahead too. Without the digest in return, no second pull replaces the first, and the answer is taken.',
  ],
  'pulls-once': [
    'An open pull may never be answered. Let a new digest start a new pull, also if pulls has one for this peer.',
  ],
  'pull-unanswered': [
    'serve has to return a pull-response for every request, with the result of reconciliation.serve.',
  ],
  'answers-no-question': [
    'The peer recognises the answer by its nonce. In serve, copy request.nonce.',
  ],
  'forgets-its-question': [
    'pulled did not recognise the answer. Draw the nonce once in pull, send it, and keep the same one in pulls until the last piece has come.',
  ],
  'answer-not-taken': [
    'pulled has to pass the entries of the answer to take. If it tests the nonce first, check that pull has stored the one that it sent.',
  ],
  'held-is-not-delivered': [
    'log.add has accepted this entry, but its effects did not reach the node. Let only take and addReady add entries, give each the effects store and deliver, and return the effects of take on every path.',
  ],
  'serves-a-part': [
    'Pass the request to reconciliation.serve unchanged, and send its `records` and `truncated` unchanged.',
  ],
  'serves-something-else': [
    "Serve each request anew, with the peer's limit request.maxBytes. Send the result even if it is empty, with its truncated and with done: true.",
  ],
  'never-says-done': [
    'truncated says that there are more entries, and done that this answer is complete. The answer of serve is always done.',
  ],
  'heals-in-silence': [
    'The connection is back, and both nodes notice. What does each of them not know about the other?',
    'joined returns a digest to this peer, each time it joins.',
  ],
  'shares-between-nodes': ['Move that variable into create, so that each node gets its own.'],
  restless: [
    'The last line of the trace has a message that nobody needs. Send no announce for an empty offer, no pull without ranges, and no request without ids.',
  ],
  'asks-in-vain in giveUp': [
    'When an id is given up, which entries still wait because of it, directly or through another waiting entry?',
    'giveUp removes each waiting entry that has one of the ids as a missing parent. Then it does the same for the ids of the removed entries.',
  ],
  'stores-other-entries in giveUp': [
    'giveUp removes too much. Keep each entry that depends on none of the absent ids.',
  ],
  'refuses-what-is-genuine': [
    'An entry is a duplicate only while isHere is true for it. Keep no list of seen or refused ids, because the entry may be needed when it comes again.',
  ],
  'stopped-halfway': [
    'The answer was cut. What does the old digest still say about the rest?',
    'After the last piece of an answer that brought something into the log, call pull again with the same digest.',
  ],
  'ended-by-an-old-answer': [
    'Two pulls to one peer have overlapped. Which of them does the first answer belong to?',
    'Compare the nonce of an answer with that of the open pull. If they differ, drop the answer and leave the pull open.',
  ],
  'drops-later-pieces': [
    'Take every piece. Close the pull, or start the next one, only at the piece that is done.',
  ],
  'asks-for-what-it-has': [
    'The log has grown since the last pull. Compute the ranges anew each time, with reconciliation.request.',
  ],
  'pulls-too-much': ['Set maxBytes of each pull-request to settings.pullBytesMax.'],
  'deaf-to-strangers': [
    'listeners decides only who gets pushes and digests. Do not consult it before an answer.',
  ],

  // Step 4
  'took-what-is-not-genuine': [
    'The headline says what is wrong with this entry. Which test would find that, and does an entry from this kind of message pass through it?',
    'Every entry goes through open, and comes out only after all three tests: records.open, its topic, and trust.mayPublish. Add the one that is absent.',
  ],
  'stored-what-does-not-fit': [
    'log.add can refuse an entry that has all its parents. addReady then removes it from waiting, and does not return it.',
  ],
  'refusal-not-counted in take': [
    'For each string that open returns, add note(reason, from) to the effects of take.',
  ],
  'refusal-not-counted in open': [
    'Each refused entry needs a note with its own reason from the table in lookup.md. A copy counts too, also that of a waiting entry.',
  ],
  'stores-other-entries in 07.11': [
    'A refusal has cost a valid entry. After a duplicate or a forgery, change nothing and go on with the next entry. Call giveUp only for a verified entry that can never enter, and that the log lacks.',
  ],
  'one-refusal-spoils-all': ['After a refused entry, go on with the next one of the message.'],
  'waits-without-bound': [
    'At the end of take, after addReady, cut waiting down to settings.waitingMax entries.',
  ],
  'waits-for-ever': [
    'An entry without a missing parent leaves waiting in addReady, whether log.add accepts it or not.',
  ],
  'asks-for-what-came': [
    'The answer was refused, so the parent is still missing. What does take do then, and what will mallory answer?',
    'Remember missing() at the start of take. At its end, ask only for ids that were not missing then. The timer asks for the others.',
  ],
  'waits-for-the-unfit': [
    'log.add has refused a parent, and will refuse every copy of it. What becomes of its children?',
    'In addReady, call giveUp with the id of an entry that log.add refuses.',
  ],
  'waits-for-the-refused': [
    'After which refusals of open can a better copy still come, and after which not?',
    'For record_topic_unknown and record_not_permitted, call giveUp with claimedId(json), in take or in open. Do this only for a verified entry, because a forgery can state any id.',
  ],
  'pulls-without-end': [
    "mallory's digest and her truncated promise more for ever. What can your node see for itself?",
    'In pulled, pull again only if this answer brought an entry into the log: take returns these in fresh.',
  ],
};

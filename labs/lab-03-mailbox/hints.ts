/**
 * The hints of lab 03 (mailbox). Each check has three: how to think about the problem, the idea, and the steps. They do
 * not give the solution's code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '03.1': [
    'post has put the message into a list. Who takes it out again, and when?',
    'next is called after a post. It returns what is to be done: here, that one message begins.',
    'Take the first message out of waiting. If there was one, return a list with { begin: message }. If not, return an empty list.',
  ],
  '03.2': [
    'next is called often, also while the handler works. What must it know to begin nothing then?',
    'Remember which message the handler has. done says that it has none any more.',
    'In next, begin a message only if the handler has none, and remember it. In done, forget it. The oldest message is the first in the list.',
  ],
  '03.3': [
    'A list grows without an end. What happens to a program with a million callers in its list?',
    'Count the messages that wait. The running one has left the list already.',
    "In post: if as many messages wait as there are slots, return 'full', and leave the list as it is.",
  ],
  '03.4': [
    'A handler that throws is also a handler that is free again. What is different is the answer.',
    'done does not return anything. What it decides must be kept until next is called.',
    'Keep a list of effects inside create. In done, add { end: message, as } to it, for the message that the handler had. next returns the list and begins a new one.',
  ],
  '03.5': [
    'A caller gets its answer when the work is done or when its deadline comes. Only the first of the two counts. next is called at each deadline, also if the handler never comes back.',
    'Keep the deadline of each message. Look at all messages with each call of next: at those that wait, and at the running one. The handler keeps its message, also after the caller was told.',
    'In post, keep now + timeoutMs as the deadline. In next, before you begin anything: for each message that is not answered and whose deadline <= now, add an end with deadline_exceeded. Take those that wait out of the list. The running one stays with the handler, and is marked as answered. In done, a message that is answered gets no second answer.',
  ],
  '03.6': [
    'There are three kinds of callers at this moment: those that will come, those that wait, and the one whose message is running.',
    'finish changes only what post answers. give up also answers every caller that still waits.',
    "Remember that the mailbox is closed: post then returns 'stopped'. For 'give up', add an end with aborted for the running message, if it is not answered yet, and mark it as answered. Add one for each message that waits, and empty the queue.",
  ],
  '03.7': [
    'The handler can do a certain number of messages while a caller waits. If there are more than that in front of a caller, what does it wait for?',
    'There are two ways. Either you refuse a caller whose turn would come too late. Or, when the handler is free, you end a message that has waited for too long, and do not begin it. For the first way you need to know how long a message takes: next and done get the time.',
    'Way one: in done, compute how long the handler had the message. In post, count the messages that must be done before this caller has its answer: the running one, those that wait, and the new one itself. Say full if that many take longer than the timeout. If nobody waits, always accept: one slow message must not close the mailbox for good. Way two: in next, when the handler is free, end each waiting message that has waited for more than half its timeout with deadline_exceeded, and begin the first of the others.',
  ],
  '03.8': [
    'The first handler waits for an answer to the second message. Who could handle the second message?',
    'One handler, one message at a time. So neither of the two goes on before a timeout expires. Each caller counts from its own post.',
    'The first caller is told deadline_exceeded one timeout after 0 ms. The second is told the same one timeout after its own post, and then the first handler comes back. Only now the third message begins, and it is done in time.',
  ],
  '03.9': [
    'Each fault shows only under a condition. Which times must be longer than the timeout, and which shorter?',
    'counts-from-the-begin: a caller waits in the queue first, and then again while its message runs. begins-too-early: a message takes longer than its caller waits, and somebody is in the queue at this moment.',
    'counts-from-the-begin: post messages at one moment, up to the one that is asked for. Those in front of it take less than the timeout together, and so does it alone. All together take as long as its caller must wait. begins-too-early: one message that takes longer than the timeout, then a pause shorter than the timeout, then a short message whose deadline comes after the slow one is done. If message 3 is asked for, post a short message first, and wait until it is done.',
  ],
};

/** Hints for mistakes that a check has recognised, by diagnosis. They replace the check's own hints. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'begins-twice': [
    'next can be called at any time. Take a message out of the queue in the call that begins it, and return each effect only once.',
  ],
  'state-outside-create': [
    'Move the declaration of each variable that changes into create. Resetting it there is not enough, because the first mailbox still uses it.',
  ],
  'no-effects': [
    'Return an array on every path of next, and an empty one if there is nothing to do. Compare its items with the type Effect.',
  ],
  'no-answer-to-a-post': [
    'Look for a path through post that returns none of accepted, full and stopped, such as the one that queues the message.',
  ],
  'never-begins': [
    'Print the queue in next, and whether you take the handler for busy. Every call of done must free the handler, and the following next must begin a waiting message.',
  ],
  'out-of-order': [
    'If you add with push, take with shift. You may shed an old message by ending it, but no message may overtake one that still waits.',
  ],
  'begins-while-busy': [
    'Which call tells you that the handler has stopped working? Does a timeout stop it?',
    'Begin a message only if none is running. Only done clears the running message: a timeout answers its caller and leaves it in place.',
  ],
  'full-with-room': [
    'Print the number that post compares with capacity. It must leave out the running message, the new one and those that have ended. If it does, your rule for shedding refuses too early.',
  ],
  'more-than-the-places': [
    'Try capacity = 1 with one message waiting. post must refuse when the length of the queue has reached capacity, before it adds anything.',
  ],
  'stopped-when-open': [
    "Return 'stopped' only after a call of close. Every refusal for lack of room or time is 'full'.",
  ],
  'begins-unaccepted': [
    "Decide first in post, and add the message to the queue only on the path that returns 'accepted'.",
  ],
  'stuck-after-a-failure': [
    'In done, `as` decides only what the caller is told. Free the handler for both of its values.',
  ],
  'another-answer in done': [
    'Pass on the argument `as` of done, and only for the message that was running.',
  ],
  'no-answer-after-the-work': [
    "done returns nothing, so its answer must wait until next returns it. Follow that way for both 'handled' and 'failed'.",
  ],
  'answers-unposted': [
    'Look at what you put into `end`. It must be the argument `message` of post, and not an index or a counter of your own.',
  ],
  'too-late': [
    'At the marked moment, does this message wait or run? Does next reach the test of its deadline in that state?',
    'Fix the deadline once, in post. In every call of next, test deadline <= now for the waiting messages and the running one, also while the handler is busy or the mailbox is closed.',
  ],
  'answers-twice': [
    'done, a timeout and close can each answer the same message. Let all three go through one function, which marks the message as answered and skips a marked one.',
  ],
  'gives-up-too-early': [
    'Print the deadline of this message: it is now + timeoutMs of its own post, without rounding or bit operators. If that is right, your rule for shedding ends a message that runs or has enough time.',
  ],
  'begins-after-the-answer': [
    'When you answer a waiting message, also take it out of the queue. Do this before you choose the message to begin.',
  ],
  'drops-at-close': [
    "'finish' changes only what post answers. Leave the queue as it is, and let next go on as before.",
  ],
  'silent-at-close': [
    "Two kinds of callers have no answer yet: those in the queue, and that of the running message. After 'give up', next must return 'aborted' for both.",
  ],
  'accepts-after-close': [
    "Let post ask first whether close was ever called, before it looks for room, and return 'stopped' then.",
  ],
  'begins-after-giving-up': [
    "Empty the queue when you abort its messages, so that next finds nothing to begin, also after a later close('finish').",
  ],
  'serves-too-few': [
    'The handler works, but for callers who time out before it is done. How could you know at a post that the answer will come too late?',
    "Estimate the wait: the work time of one message, times the running message, the waiting ones and the new one. If others wait and this exceeds the timeout, say 'full'. Take the work time from every call of done, also a late one.",
  ],
  'refuses-when-idle': [
    'If you refuse everything, you never measure that the handler is fast again. Apply your rule for shedding only while messages wait.',
  ],
  'refuses-too-many': [
    'Print the estimate by which post refuses. It must fall again when the handler gets faster, so take it from the latest messages, and always accept if nobody waits.',
  ],
  'drops-when-free': [
    'If next sheds every message, done never measures a better time. Always begin a message that has hardly waited, whatever your estimate is.',
  ],
};

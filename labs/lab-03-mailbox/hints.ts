/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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
    'In post, keep now + patienceMs as the deadline. In next, before you begin anything: for each message that is not answered and whose deadline <= now, add an end with deadline_exceeded. Take those that wait out of the list. The running one stays with the handler, and is marked as answered. In done, a message that is answered gets no second answer.',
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

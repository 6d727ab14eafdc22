/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '03.1': [
    'post has put the message into a list. Who takes it out again, and when?',
    'next is called after a post. It returns what is to be done: here, that one message begins.',
    'Take the first message out of waiting. If there was one, return a list with { begin: message }. If not, return an empty list.',
  ],
  '03.2': [
    'next is called often, also while the handler works. What must it know to stay silent then?',
    'Remember which message the handler has. done says that it has none any more.',
    'In next, begin a message only if the handler has none, and remember it. In done, forget it. The oldest message is the first in the list.',
  ],
  '03.3': [
    'A list grows without an end. What happens to a program with a million callers in its list?',
    'Count the messages that wait. The one under the handler has left the list already.',
    "In post: if as many messages wait as there are places, return 'full', and leave the list as it is.",
  ],
  '03.4': [
    'A handler that throws is also a handler that is free again. What is different is the answer.',
    'done does not return anything. What it decides must be kept until next is called.',
    'Keep a list of effects inside create. In done, add { end: message, as } to it, for the message that the handler had. next returns the list and begins a new one.',
  ],
  '03.5': [
    'A caller gets its answer when the work is done or when its patience ends. Only the first of the two counts. next is called when the patience ends, also if the handler never comes back.',
    'Keep for each message the time until which its caller waits. Look at all messages with each call of next: at those that wait, and at the one under the handler. The handler keeps its message, also after the caller was told.',
    'In next: for each message whose time is over (until <= now), add an end with deadline_exceeded. Take those that wait out of the list. The one under the handler stays there, and is marked as answered. In done, a message that is answered gets no second answer.',
  ],
  '03.6': [
    'There are three kinds of callers at this moment: those that will come, those that wait, and the one whose message is under the handler.',
    'finish changes only what post answers. give up also answers every caller that still waits.',
    "Remember that the mailbox is closed: post then returns 'stopped'. For 'give up', add an end with aborted for the message under the handler, if it is not answered yet, and for each one that waits. Then empty the list.",
  ],
  '03.7': [
    'The handler can do a certain number of messages while a caller waits. If there are more than that in front of a caller, what does it wait for?',
    'There are two ways. Either you refuse a caller whose turn would come too late. Or you do not begin a message that has waited for too long. For the first way you need to know how long a message takes: next and done get the time.',
    'Way one: in done, compute how long the handler had the message. In post, multiply it by the number of messages in front, and say full if that is longer than the patience. If nobody waits, always accept: one slow message must not close the mailbox for good. Way two: in next, when the handler is free, end each message that has waited for more than half its patience, and begin the first of the others.',
  ],
  '03.8': [
    'The first handler waits for an answer to the second message. Who could handle the second message?',
    'One handler, one message at a time. So neither of the two goes on before somebody runs out of patience. Each caller counts from its own post.',
    'The first caller is told when the patience after 0 ms ends. The second message ends when its own patience ends, and then the first handler comes back. Only now the third message begins.',
  ],
  '03.9': [
    'Each fault shows only under a condition. Which times must be longer than the patience, and which shorter?',
    'counts-from-the-begin: a caller waits in the queue first, and then again under the handler. begins-too-early: a message takes longer than its caller waits, and somebody is in the queue at this moment.',
    'counts-from-the-begin: several messages at once, each shorter than the patience, and together as long as the caller must wait. begins-too-early: one message that takes longer than the patience, then a pause, then a short one that is still in time when the first one is done.',
  ],
};

/**
 * The hints of lab 17 (two-phase commit). Each check has three: how to think about the task, the idea, and the steps,
 * but never the code.
 */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '17.1': [
    'Which node knows whether ann can pay? What may the other shard do before it has heard from that node?',
    'A vote changes no balance. Only the decision does, and commit needs a yes from every shard that keeps one of the two accounts. That can be a single shard.',
    "Give each payment an id with its coordinator's name in it, and send prepare to its shards. A shard checks the limit if it keeps the payer, remembers the payment, and votes. The coordinator sends its decision, and a shard applies a commit to its own accounts.",
  ],
  '17.2': [
    'Follow this payment through the trace, message by message. Where does a node first act on news that is old, incomplete or missing?',
    'A lost vote may end in abort, but a lost decision must come again. Whatever can come again must be recognised, however late it is.',
    'Count each shard once, and only for the id of its vote. Abort if the votes are overdue. A shard keeps the ids that have ended, and never prepares one again. Either the coordinator repeats its decision until it is acknowledged, or a shard inquires until it has the decision.',
  ],
  '17.3': [
    'Which payment was between its vote and its decision when the other request came? What has its yes promised?',
    'From its yes to the decision, a shard cannot know the balances of that payment. That holds for the payee too, and for reads as for other payments.',
    'Count an account as locked while a prepared payment names it. Vote no for a payment that needs it, or let that one wait, with a timeout at its coordinator. Keep a list of waiting reads, and go through it after every commit and every abort.',
  ],
  '17.4': [
    'Which node has crashed? What had it sent by then, and what does it know after its restart?',
    'The disk comes before the message that relies on it. Changes that belong together need one store, because a crash can come between two.',
    'A coordinator stores its count of ids before a prepare, and a commit before it sends or answers it. A shard stores the payment before its yes. At the decision, it stores the balances, the end of the lock and the id in one call.',
  ],
  '17.5': [
    'A shard is in doubt at the end. Which node should send the next message about this payment, and does that node still know of it?',
    'A crash ends all timers. And a coordinator that has crashed before its decision must still end that payment.',
    'Set the timers at the start of a node, too. Let a shard in doubt inquire, and answer abort for an id that is neither open nor logged as committed. Or log each payment before its prepare, and repeat a decision for it after the restart.',
  ],
  '17.6': [
    'Take one payment after the other. Where is it decided whether it commits?',
    'Two votes of yes are no decision. And a shard that has applied a payment does not apply it again.',
    "Find the payments that their coordinator has logged as committed. Apply each of them on the shard that has only a yes, and only to that shard's account.",
  ],
  '17.7': [
    'With the first fault, which decision can a restarted coordinator forget? With the second, what does a shard take an old message for?',
    'One shard must get commit, and the other must inquire after the crash. A shard that has forgotten a payment votes for it again.',
    'Trip the coordinator before it gets the votes, so that it crashes after its sends, and lose one of those if you must. For the second fault, let the payment end, and then copy the older of the two messages to the shard.',
  ],
};

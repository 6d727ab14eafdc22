/**
 * The hints of lab 16 (replicated register). Each check has three: how to think about the task, the idea, and the
 * steps, but never the code. Hints for known mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '16.1': [
    'ann writes, and later ben writes. How can a replica tell that the write of ben is the later one?',
    'Neither a clock nor a counter of his own tells ben what ann has written. The replicas can.',
    'Let a replica keep a value with a count. A client first asks for both. A read returns the value with the largest count, and a write sends its value with that count plus 1.',
  ],
  '16.2': [
    'Draw the replicas that a write has reached, and those that a later read hears from. Must they share one?',
    'Half of the replicas are no majority. And a client cannot tell a lost message from a replica that is down.',
    'End a round when more than half of the replicas have replied, and take the newest of all their replies. Until then, send the request of this round again from a timer.',
  ],
  '16.3': [
    'Look at what each replica has stored when the wrong read begins. Was a write unfinished, or did two writes have the same count?',
    'What one reader has returned, every later reader must find. And all nodes must put any two writes in the same order.',
    'Compare counts first, and then the names of the writers, in clients and in replicas. A replica takes only a newer version. Before a read answers, it sends the version that it found, unchanged, and waits for a majority.',
  ],
  '16.4': [
    'Find the last message before the wrong answer. Which request was it a reply to, and had its sender replied before?',
    'A reply counts only for the round that asked for it, and each replica counts once. A write that has its timestamp must keep it.',
    'Give each round a new id, which the replies repeat, and ignore all other ids. Keep the replies by their sender. After a timeout, repeat the round, and not the operation.',
  ],
  '16.5': [
    'Which node has crashed? What had it told others by then, and what does it know after its restart?',
    'A reply is a promise, so the disk comes first. And a restarted client must repeat no id and no timestamp, because its old messages are still around.',
    'A replica stores a version before it acknowledges it, and begins with the stored one. A client counts its starts on its disk, and puts that number into its ids and into its name as a writer.',
  ],
  '16.6': [
    'Make a table with a row for each replica, and a column for each operation.',
    'A read changes replicas too. A replica outside of a quorum has no say, however new its value is.',
    'For each operation, find the largest timestamp in its quorum. After a read, give that version to every replica of the quorum.',
  ],
  '16.7': [
    'ann must get two acknowledgements, although only one replica keeps her value. Where does the second come from?',
    'With the first fault, one acknowledgement can count twice. With the second, a replica can crash directly after its first action.',
    'Let the holder get the write. Then copy its reply, or trip a second replica before it gets the write, and restart it. The reader asks the two replicas without the value.',
  ],
};

export const hintsByDiagnosis: HintsByDiagnosis = {
  'no-answer': [
    'Which replies is the client waiting for at the end, and what would make a replica send them?',
    'A majority must be enough. A timer runs out only once. And a replica must also reply to a request that changes nothing, because its first reply may be lost.',
    'Set the timer whenever you send the request of a round, also when you send it again. Let a replica reply to every request.',
  ],
};

/** Mutants of 15.12 to 15.14: wrong answers. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inAnswers = inFile('answers.ts');

export const answerMutants: readonly Mutant[] = [
  {
    name: 'longest-log-gets-the-votes',
    misconception: 'The longer log is the more up-to-date one.',
    edits: inAnswers('isUpToDate(logs[name], other)', 'logs[name].length >= other.length'),
    killedBy: '15.12',
    diagnosis: 'trace-votes-wrong',
  },
  {
    name: 'deletes-only-the-surplus',
    misconception: "A follower loses only the entries beyond the end of the leader's log.",
    edits: inAnswers('.length - kept', '.length - logs[leader].length'),
    killedBy: '15.12',
    diagnosis: 'trace-deleted-wrong',
  },
  {
    name: 'elected-in-the-old-term',
    misconception: 'A candidate is elected for the term in which it timed out.',
    edits: inAnswers('term + 1', 'term'),
    killedBy: '15.12',
    diagnosis: 'trace-log-wrong',
  },
  {
    name: 'cut-off-from-the-beginning',
    misconception: 'A server that has missed an election can win the next term with one timeout.',
    edits: inAnswers(
      '`timeout ${first}`, `split ${second}`',
      '`split ${second}`, `timeout ${first}`',
    ),
    killedBy: '15.13',
    diagnosis: 'witness-too-weak',
  },
  {
    name: 'any-two-leaders',
    misconception: 'It does not matter which server is elected first.',
    edits: inAnswers('{ first, second }', '{ first: second, second: first }'),
    killedBy: '15.13',
    diagnosis: 'witness-of-another-harm',
  },
  {
    name: 'stops-before-the-restart',
    misconception: 'A server must be stopped before it can restart.',
    edits: inAnswers('`restart ${voter}`', '`stop ${voter}`, `restart ${voter}`'),
    killedBy: '15.13',
    diagnosis: 'witness-too-long',
  },
  {
    name: 'waits-for-an-election',
    misconception: 'Waiting makes the right server time out.',
    edits: inAnswers("'heal', `timeout ${second}`", "'heal', 'wait 1' as never"),
    killedBy: '15.13',
    diagnosis: 'witness-no-step',
  },
  {
    name: 'blames-another-server',
    misconception: 'A wrong state is the fault of a peer, whose message has caused it.',
    edits: inAnswers('{ server, fault }', "{ server: server === 's1' ? 's2' : 's1', fault }"),
    killedBy: '15.14',
    diagnosis: 'debug-culprit-wrong',
  },
  {
    name: 'overwriting-proves-a-bad-vote',
    misconception:
      'A leader that overwrites an entry of a higher term has got a vote that it must not get.',
    edits: inAnswers('{ server, fault }', "{ server, fault: 'votes-for-any-log' }"),
    killedBy: '15.14',
    diagnosis: 'debug-culprit-wrong',
  },
  {
    name: 'names-no-server',
    misconception: 'The fault alone says what is wrong.',
    edits: inAnswers('{ server, fault }', '{ server: undefined as never, fault }'),
    killedBy: '15.14',
    diagnosis: 'debug-no-culprit',
  },
];

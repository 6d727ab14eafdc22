/** Wrong programs for lab 17. All are slips, but for those that lack a part of the protocol or fail in every run. */
import { inFile, slipsOf, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('commit.ts');

const ALL_VOTES = 'open.votes.add(from).size === open.shards.size';
const LOG_COMMIT = '      log.committed.push(id);\n      host.store(log);\n';
const TELL = '    for (const to of shards) host.send(to, { type: decision, id });\n';
const STORE_COUNT = '      host.store(log);\n      const shards';
const CONFLICT = "if (isLocked(from) || isLocked(to)) return 'no';";
const INQUIRE = "host.send(id.split('.')[0]!, { type: 'inquire', id });";
const FIRST_TIMER = "  host.setTimer('inquire', INQUIRY_INTERVAL_MS);\n  return {";
const STORE_YES = "    host.store(disk);\n    return 'yes';";
const OPEN_DISK = 'let reads:';

const NO_ANSWER = { diagnosis: 'no-answer' };
const ABORTS = { diagnosis: 'covered-but-aborted' };
const NO_SLIP = { isSlip: false };

/** The chapter's table of common mistakes has this one. */
const LISTED = { listedAs: [] };

const killedBy = slipsOf('not-linearizable');

export const covers: readonly string[] = ['labs/lab-17-two-phase-commit'];

export const mutants: readonly Mutant[] = [
  ...killedBy('17.1', [
    [
      'always-aborts',
      'Abort is always safe.',
      edit("decide(open, 'commit')", "decide(open, 'abort')"),
      { ...ABORTS, ...NO_SLIP },
    ],
    [
      'commits-on-first-yes',
      'One yes is enough.',
      edit(ALL_VOTES, 'true'),
      { ...NO_SLIP, ...LISTED },
    ],
    [
      'answers-true',
      'A payment is answered with true or false.',
      edit('answer(decision);', "answer(decision === 'commit');"),
      { diagnosis: 'malformed-answer', ...NO_SLIP },
    ],
    [
      'limit-excluded',
      'A balance stays above the limit.',
      edit('< -CREDIT_LIMIT', '<= -CREDIT_LIMIT'),
      ABORTS,
    ],
    [
      'limit-for-each-payment',
      'The limit is that of one payment.',
      edit('balanceOf(from) - amount <', '-amount <'),
    ],
    [
      'always-two-votes',
      'A payment has two shards.',
      edit('=== open.shards.size', '=== 2'),
      ABORTS,
    ],
    [
      'one-side-on-a-shard',
      'A shard has either the payer or the payee.',
      edit("if (decision === 'commit' && isMine(to))", "else if (decision === 'commit')"),
    ],
    [
      'abort-applies',
      'A decision is a decision.',
      edit("if (decision === 'commit' && isMine(to))", 'if (isMine(to))'),
      NO_SLIP,
    ],
    [
      'credits-the-wrong-sum',
      'The payee gets what the payer has left.',
      edit('balanceOf(to) + amount', 'CREDIT_LIMIT - amount + 1'),
      NO_SLIP,
    ],
    [
      'acknowledges-without-end',
      'Every decision deserves an acknowledgement.',
      edit(
        'if (disk.ended.includes(id)) return;',
        "if (disk.ended.includes(id)) return host.send(from, { type: 'ack', id });",
      ),
      { diagnosis: 'endless', ...NO_SLIP },
    ],
  ]),
  ...killedBy('17.2', [
    [
      'forgets-ended-ids',
      'A payment that has ended can be forgotten.',
      edit('    disk.ended.push(id);\n', ''),
      LISTED,
    ],
    [
      'remembers-last-id',
      'Only the last payment can come again.',
      edit('disk.ended.push(id);', 'disk.ended = [id];'),
    ],
    [
      'counts-votes',
      'Each shard votes once.',
      edit('open.votes.add(from)', 'open.votes.add(from + open.votes.size)'),
      LISTED,
    ],
    [
      'any-vote-counts',
      'A vote is about the open payment.',
      edit('if (id !== open?.id)', "if (!open || (type === 'inquire' && id !== open.id))"),
    ],
    [
      'no-vote-timeout',
      'Every shard votes in the end.',
      edit("open && decide(open, 'abort')", 'undefined'),
      NO_ANSWER,
    ],
    [
      'never-inquires',
      'A decision that is sent arrives.',
      edit(INQUIRE, ';'),
      { ...NO_ANSWER, ...NO_SLIP, ...LISTED },
    ],
    [
      'aborts-in-doubt',
      'A shard may abort after a timeout.',
      edit(INQUIRE, "end(id, 'abort');"),
      { ...NO_SLIP, ...LISTED },
    ],
    [
      'gives-up-late',
      'After half a minute, the coordinator is gone.',
      [
        ...edit(
          INQUIRE,
          `if ((tries[id] = (tries[id] ?? 0) + 1) > 30) end(id, 'abort'); else ${INQUIRE}`,
        ),
        ...edit(OPEN_DISK, `const tries = {};\n${OPEN_DISK}`),
      ],
    ],
    [
      'presumes-abort-while-open',
      'What the log does not have is aborted.',
      edit('if (id !== open?.id)', "if (id !== open?.id || type === 'inquire')"),
      LISTED,
    ],
    [
      'logs-last-commit',
      'Only the last decision can be missing.',
      edit('log.committed.push(id);', 'log.committed = [id];'),
    ],
    [
      'keeps-last-ended-ids',
      'No copy is a hundred payments late.',
      edit('disk.ended.push(id);', 'disk.ended = [...disk.ended, id].slice(-100);'),
    ],
    [
      'keeps-last-commits',
      'No shard inquires a hundred payments later.',
      edit('log.committed.push(id);', 'log.committed = [...log.committed, id].slice(-100);'),
    ],
    [
      'aborts-after-ten-minutes',
      'A coordinator that is silent for ten minutes has aborted.',
      [
        ...edit(
          INQUIRE,
          `if ((inquiries[id] = (inquiries[id] ?? 0) + 1) > 600) end(id, 'abort');\nelse ${INQUIRE}`,
        ),
        ...edit(OPEN_DISK, `const inquiries = {};\n${OPEN_DISK}`),
      ],
    ],
  ]),
  ...killedBy('17.3', [
    ['no-lock', 'A covered payment stays covered.', edit(CONFLICT, ''), LISTED],
    [
      'reads-pass-the-lock',
      'A read changes nothing, so it needs no lock.',
      [
        ...edit('if (!isLocked(account)) answer(', 'answer('),
        ...edit('reads.filter(({ account }) => isLocked(account))', '[]'),
      ],
      LISTED,
    ],
    [
      'payee-not-locked',
      'Only the payer needs a lock.',
      edit('from === account || to === account', 'from === account'),
    ],
    [
      'reads-wait-for-commit',
      'Only a commit changes what a read finds.',
      edit(
        '    answerReads();\n  };\n\n  host',
        "    if (decision === 'commit') answerReads();\n  };\n\n  host",
      ),
      NO_ANSWER,
    ],
    [
      'one-waiting-read',
      'One read waits at a time.',
      edit('reads.push({ account, answer });', 'reads = [{ account, answer }];'),
      NO_ANSWER,
    ],
    [
      'deadlock',
      'A lock ends if I wait long enough.',
      [
        ...edit(CONFLICT, ''),
        ...edit(
          "      if (type === 'prepare')\n",
          "      const { from: payer, to: payee } = message.payment ?? {};\n      if (payer && !(id in disk.prepared) && (isLocked(payer) || isLocked(payee))) return;\n      if (type === 'prepare')\n",
        ),
        ...edit('open = { id, shards,', 'open = { payment, id, shards,'),
        ...edit(
          "elapsed: () => open && decide(open, 'abort'),",
          "elapsed() { if (!open) return; for (const to of open.shards) host.send(to, { type: 'prepare', id: open.id, payment: open.payment }); host.setTimer('votes', VOTE_TIMEOUT_MS); },",
        ),
      ],
      { ...NO_ANSWER, ...LISTED },
    ],
    [
      'abort-sent-once',
      'An abort changes nothing, so it may get lost.',
      edit(
        "host.send(from, { type: log.committed.includes(id) ? 'commit' : 'abort', id });",
        "log.committed.includes(id) && host.send(from, { type: 'commit', id });",
      ),
      { ...NO_ANSWER, ...NO_SLIP },
    ],
  ]),
  ...killedBy('17.4', [
    ['no-disk', 'A shard never crashes.', edit('host.stored ?? { balances', '{ balances'), NO_SLIP],
    [
      'votes-before-storing',
      'The disk can wait until the vote has left.',
      [
        ...edit(STORE_YES, "    return 'yes';"),
        ...edit(
          "      if ((type === 'commit'",
          "      if (type === 'prepare') host.store(disk);\n      if ((type === 'commit'",
        ),
      ],
      LISTED,
    ],
    [
      'sends-before-storing',
      'The shards should hear the decision first.',
      [
        ...edit(LOG_COMMIT, 'log.committed.push(id);\n'),
        ...edit(TELL, `${TELL}host.store(log);\n`),
      ],
      LISTED,
    ],
    [
      'answers-before-storing',
      'The user should hear the decision first.',
      [
        ...edit('    answer(decision);\n', ''),
        ...edit('    open = undefined;\n', '    open = undefined;\n    answer(decision);\n'),
      ],
    ],
    [
      'decision-in-memory',
      'The shards keep the decision for me.',
      edit('let open:', 'log.committed = [];\nlet open:'),
    ],
    [
      'ids-begin-again',
      'After a crash, ids can begin at 1 again.',
      edit('let open:', 'log.count = 0;\nlet open:'),
      LISTED,
    ],
    [
      'id-stored-late',
      'An id matters once its prepares have left.',
      [
        ...edit(STORE_COUNT, '      const shards'),
        ...edit("      host.setTimer('votes'", "host.store(log);\n      host.setTimer('votes'"),
      ],
    ],
    [
      'restart-aborts',
      'A crash aborts what a shard had begun.',
      edit(OPEN_DISK, `disk.prepared = {};\n${OPEN_DISK}`),
    ],
    [
      'ended-ids-in-memory',
      'Old messages end with my crash.',
      edit(OPEN_DISK, `disk.ended = [];\n${OPEN_DISK}`),
    ],
    [
      'two-stores',
      'Nothing comes between two stores.',
      edit(
        '    delete disk.prepared[id];\n',
        '    host.store(disk);\n    delete disk.prepared[id];\n',
      ),
    ],
    [
      'locks-in-memory',
      'A lock is no data.',
      [
        ...edit(
          'Object.values(disk.prepared).some(',
          'Object.values(disk.prepared).filter((each) => !old.includes(each)).some(',
        ),
        ...edit(OPEN_DISK, `const old = Object.values(disk.prepared);\n${OPEN_DISK}`),
      ],
    ],
  ]),
  ...killedBy('17.5', [
    [
      'no-timer-after-restart',
      'A timer outlives a crash.',
      [
        ...edit(FIRST_TIMER, '  return {'),
        ...edit(STORE_YES, `host.setTimer('inquire', INQUIRY_INTERVAL_MS);\n${STORE_YES}`),
      ],
      { ...NO_ANSWER, ...LISTED },
    ],
    [
      'silent-without-decision',
      'Without a decision in the log, there is nothing to say.',
      [
        ...edit(
          'if (id !== open?.id)\n',
          'if (id !== open?.id)\n(log.committed.includes(id) || Number(id.split(".")[1]) > earlier) &&',
        ),
        ...edit('let open:', 'const earlier = log.count;\nlet open:'),
      ],
      NO_ANSWER,
    ],
    [
      'busy-for-ever',
      'The open payment belongs on the disk.',
      [
        ...edit(
          '      const id = `',
          "      if (log.isBusy) return answer('abort');\n      log.isBusy = true;\n      const id = `",
        ),
        ...edit(
          '    open = undefined;\n',
          '    open = undefined;\n    log.isBusy = false;\n    host.store(log);\n',
        ),
      ],
      ABORTS,
    ],
  ]),
  ...killedBy('17.6', [
    [
      'two-votes-commit',
      'Two votes of yes are a commit.',
      inFile('answers.ts')("if (logs[coordinator] !== 'commit') continue;", ''),
      { diagnosis: 'trace-wrong' },
    ],
  ]),
  ...killedBy('17.7', [
    [
      'trips-too-late',
      'Any crash of the coordinator shows it.',
      inFile('answers.ts')('trip ${coordinator} 2', 'trip ${coordinator} 4'),
      { diagnosis: 'witness-too-weak' },
    ],
  ]),
];

export const pairs: readonly MutantPair[] = [
  { names: ['forgets-ended-ids', 'votes-before-storing'] },
  { names: ['reads-pass-the-lock', 'sends-before-storing'] },
  { names: ['counts-votes', 'no-timer-after-restart'] },
];

/** Wrong programs for lab 16. All are slips, but for those that lack the idea of a quorum or fail in every run. */
import { inFile, slipsOf, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('register.ts');

const QUORUM = '2 * replies.size <= replicas.length';
const WRITE_BACK = 'update(newest, () => answer(newest.value));';
const ACK = "      host.send(from, { type: 'ack', id });\n";
const IS_NEWER = 'if (isNewer(message.version, version)) {';
const TIE_BREAK = ' || (a.count === b.count && a.writer > b.writer)';

const NO_ANSWER = { diagnosis: 'no-answer' };
const NO_SLIP = { isSlip: false };

/** A chapter's table of common mistakes has this one. */
const LISTED = { listedAs: [] };

/** The client goes on with the replies that it has, once this condition holds at a timeout. */
const givesUpIf = (condition: string): Mutant['edits'] => [
  ...edit('    round = { request', '    tries = 0;\n    round = { request'),
  ...edit('let rounds = 0;', 'let [rounds, tries] = [0, 0];'),
  ...edit(
    'elapsed: send,',
    `elapsed() {
      if (!round || !(${condition})) return send();
      const { next, replies } = round;
      round = undefined;
      next([...replies.values()]);
    },`,
  ),
];

const killedBy = slipsOf('not-linearizable');

export const covers: readonly string[] = ['labs/lab-16-register', 'labs/harness/protocol-world'];

export const mutants: readonly Mutant[] = [
  ...killedBy('16.1', [
    [
      'clock-as-timestamp',
      'The later write has the later time.',
      edit('newest.count + 1', 'host.now() + 1'),
      LISTED,
    ],
    ['own-counter', 'Each client can count its own writes.', edit('newest.count + 1', 'rounds')],
    [
      'counts-as-text',
      'Timestamps compare as texts do.',
      edit('a.count > b.count ||', 'String(a.count) > String(b.count) ||'),
    ],
    [
      'write-answers-value',
      'A write answers with its value.',
      edit("answer('ok')", 'answer(operation.value)'),
      { diagnosis: 'malformed-answer', ...NO_SLIP },
    ],
    [
      'stores-a-map',
      'The disk takes any value.',
      edit('host.store(version);', 'host.store(new Map(Object.entries(version)));'),
      { diagnosis: 'misuses-host', ...NO_SLIP },
    ],
    [
      'no-first-version',
      'There is always something on the disk.',
      edit('host.stored ?? INITIAL', 'host.stored'),
      { diagnosis: 'throws', ...NO_SLIP },
    ],
    [
      'passes-all-on',
      'Replicas should tell each other of every update.',
      edit(ACK, `${ACK}for (const to of host.nodes('replica')) host.send(to, message);`),
      { diagnosis: 'endless', ...NO_SLIP },
    ],
    [
      'acknowledges-only-news',
      'An old update needs no reply.',
      [...edit(ACK, ''), ...edit('host.store(version);', `host.store(version);\n${ACK}`)],
      { ...NO_ANSWER, ...NO_SLIP },
    ],
  ]),
  ...killedBy('16.2', [
    [
      'waits-for-all',
      'Every replica replies in the end.',
      edit(QUORUM, 'replies.size < replicas.length'),
      { ...NO_ANSWER, ...NO_SLIP },
    ],
    [
      'one-ack-is-enough',
      'A write is safe once it is stored somewhere.',
      edit(QUORUM, `message.type === 'reply' && ${QUORUM}`),
      NO_SLIP,
    ],
    [
      'asks-once',
      'A message that is sent arrives.',
      edit('elapsed: send,', 'elapsed() {},'),
      { ...NO_ANSWER, ...LISTED },
    ],
    [
      'backoff-without-limit',
      'Each timeout may be twice the one before.',
      [
        ...edit("'retry', RETRY_MS", "'retry', (delayMs *= 2)"),
        ...edit('    round = { request', '    delayMs = RETRY_MS;\n    round = { request'),
        ...edit('let rounds = 0;', 'let [rounds, delayMs] = [0, 0];'),
      ],
      NO_ANSWER,
    ],
    [
      'half-is-enough',
      'Two of four are a majority.',
      edit(QUORUM, '2 * replies.size < replicas.length'),
      LISTED,
    ],
    [
      'takes-first-reply',
      'The replicas of a quorum agree.',
      edit('versions.reduce((a, b) => (isNewer(b, a) ? b : a))', 'versions[0]'),
      NO_SLIP,
    ],
    [
      'silent-is-dead',
      'A replica that is silent for minutes is dead.',
      givesUpIf('++tries > 600 && round.replies.size > 0'),
    ],
  ]),
  ...killedBy('16.3', [
    ['no-write-back', 'R + W > N is enough.', edit(WRITE_BACK, 'answer(newest.value);'), LISTED],
    [
      'repairs-later',
      'A read can repair after it has answered.',
      edit(WRITE_BACK, '(answer(newest.value), update(newest, () => {}));'),
    ],
    [
      'two-agree',
      'A read may skip its second round if two replies agree.',
      edit(
        WRITE_BACK,
        `versions.filter((each) => !isNewer(newest, each)).length > 1 ? answer(newest.value) : ${WRITE_BACK}`,
      ),
    ],
    [
      'same-value-agrees',
      'Replies with one value have one version.',
      edit(
        WRITE_BACK,
        `versions.every(({ value }) => value === newest.value) ? answer(newest.value) : ${WRITE_BACK}`,
      ),
    ],
    [
      'skips-equal-write',
      'A write of the same value changes nothing.',
      edit(
        'else update({',
        "else if (operation.value === newest.value) answer('ok');\nelse update({",
      ),
    ],
    [
      'no-repair-of-zero',
      'A 0 was never written.',
      edit(WRITE_BACK, `!newest.value ? answer(0) : ${WRITE_BACK}`),
    ],
    [
      'repair-counts-up',
      'A read writes its value like any write.',
      edit('update(newest,', 'update({ ...newest, count: newest.count + 1, writer },'),
    ],
    [
      'repairs-in-own-name',
      'Whoever sends a version is its writer.',
      edit('update(newest,', 'update({ ...newest, writer },'),
    ],
    ['no-tie-break', 'No two writes get the same count.', edit(TIE_BREAK, ''), LISTED],
    [
      'replica-breaks-no-tie',
      'Only clients need to break a tie.',
      edit(IS_NEWER, 'if (message.version.count >= version.count) {'),
    ],
    ['last-arrival-wins', 'What arrives later is newer.', edit(IS_NEWER, '{')],
    [
      'repair-gives-up',
      'A repair is not worth a long wait.',
      givesUpIf(
        "++tries > 20 && round.request.type === 'update' && !round.request.version.writer.startsWith(host.self)",
      ),
    ],
  ]),
  ...killedBy('16.4', [
    [
      'counts-replies',
      'Each replica replies once.',
      edit('replies.set(from,', 'replies.set(from + replies.size,'),
      LISTED,
    ],
    [
      'no-ids',
      'A reply answers my last request.',
      edit(
        'message.id !== round.request.id',
        "(message.type === 'reply') !== (round.request.type === 'query')",
      ),
      LISTED,
    ],
    [
      'one-id-for-both-rounds',
      'An id names an operation.',
      edit("type: 'update', id: newId()", "type: 'update', id: `${start}.${rounds}`"),
    ],
    [
      'begins-again',
      'After a timeout, an operation starts afresh.',
      [
        ...edit('request: perform,', 'request: (...asked) => (again = () => perform(...asked))(),'),
        ...edit('elapsed: send,', 'elapsed: () => round && again(),'),
        ...edit('let rounds = 0;', 'let [rounds, again] = [0, () => {}];'),
      ],
    ],
    [
      'ids-wrap',
      'One byte is enough for the number of a round.',
      edit('${++rounds}', '${++rounds % 256}'),
    ],
  ]),
  ...killedBy('16.5', [
    [
      'acknowledges-first',
      'The disk can wait until the reply has left.',
      [...edit(ACK, ''), ...edit(IS_NEWER, ACK + IS_NEWER)],
      LISTED,
    ],
    [
      'version-in-memory',
      'The other replicas remember for me.',
      edit('host.stored ?? INITIAL', 'INITIAL'),
    ],
    [
      'same-name-after-a-crash',
      'My name makes my timestamps unique.',
      edit('`${host.self}.${start}`', 'host.self'),
      LISTED,
    ],
    [
      'stores-every-update',
      'What has arrived belongs on the disk.',
      edit(ACK, `host.store(message.version);\n${ACK}`),
    ],
    [
      'disk-without-writer',
      'The count is the timestamp.',
      edit('host.store(version);', "host.store({ ...version, writer: '' });"),
    ],
    [
      'start-stored-late',
      'The number of a start matters once a request has left.',
      [
        ...edit('  host.store(start);\n', ''),
        ...edit('    send();\n', '    send();\n    host.store(start);\n'),
      ],
    ],
    [
      'ids-begin-again',
      'Old replies end with my crash.',
      edit('`${start}.${++rounds}`', 'String(++rounds)'),
    ],
    [
      'stores-new-values-only',
      'The same value needs no store.',
      edit(
        'version = message.version;\n        host.store(version);',
        'if (version.value !== (version = message.version).value) host.store(version);',
      ),
    ],
    [
      'ids-run-together',
      'Two numbers make a unique id.',
      edit('`${start}.${++rounds}`', '`${start}${++rounds}`'),
    ],
  ]),
  ...killedBy('16.6', [
    [
      'trace-without-repair',
      'A read changes nothing.',
      inFile('answers.ts')('replicas[name] = first;', ';'),
      { diagnosis: 'trace-wrong' },
    ],
  ]),
  ...killedBy('16.7', [
    [
      'trips-too-late',
      'Any crash of a replica shows it.',
      inFile('answers.ts')('trip ${one} 1', 'trip ${one} 2'),
      { diagnosis: 'witness-too-weak' },
    ],
  ]),
];

export const pairs: readonly MutantPair[] = [
  { names: ['no-write-back', 'acknowledges-first'] },
  { names: ['no-tie-break', 'counts-replies'] },
  { names: ['asks-once', 'ids-begin-again'] },
];

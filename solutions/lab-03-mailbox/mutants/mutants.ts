/** Mutants of lab 03: what people write who have misunderstood something, as edits of the solution. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inMailbox = inFile('mailbox.ts');
const inAnswers = inFile('answers.ts');

const REFUSAL =
  "if (waiting.length > 0 && (waiting.length + 2) * workMs > patienceMs) return 'full';";

export const mutants: readonly Mutant[] = [
  {
    name: 'begins-the-first-again',
    misconception: 'I look at the first message, and leave it in the list until it is done.',
    edits: inMailbox('current = waiting.shift();', 'current = waiting[0];'),
    killedBy: '03.1',
    diagnosis: 'begins-twice',
  },
  {
    name: 'list-outside-create',
    misconception: 'The list of messages belongs to the file.',
    edits: [
      ...inMailbox('  let waiting: Waiting[] = [];\n', ''),
      ...inMailbox('export const create', 'let waiting: Waiting[] = [];\n\nexport const create'),
    ],
    killedBy: '03.1',
    diagnosis: 'state-outside-create',
    listedAs: ['State outside'],
    place: { file: 'mailbox.ts', symbol: 'waiting' },
  },
  {
    name: 'newest-first',
    misconception: 'The newest message is the most urgent one.',
    edits: inMailbox('current = waiting.shift();', 'current = waiting.pop();'),
    killedBy: '03.2',
    diagnosis: 'out-of-order',
    listedAs: ['The newest message'],
  },
  {
    name: 'begins-at-every-call',
    misconception: 'next is called, so it is time for the next message.',
    edits: inMailbox('if (!current) {', 'if (waiting.length > 0) {'),
    killedBy: '03.2',
    diagnosis: 'begins-while-busy',
  },
  {
    name: 'counts-the-one-under-way',
    misconception: 'A message takes its slot until it is done.',
    edits: inMailbox(
      'if (waiting.length >= placesMax)',
      'if (waiting.length + (current ? 1 : 0) >= placesMax)',
    ),
    killedBy: '03.3',
    diagnosis: 'full-with-room',
    listedAs: ['The running message'],
  },
  {
    name: 'one-place-more',
    misconception: 'It is full when there are more messages than slots.',
    edits: inMailbox('waiting.length >= placesMax', 'waiting.length > placesMax'),
    killedBy: '03.3',
    diagnosis: 'more-than-the-places',
  },
  {
    name: 'busy-after-a-failure',
    misconception: 'A handler that threw has not done its message.',
    edits: inMailbox(
      'current = undefined;\n    },',
      "if (as === 'handled') current = undefined;\n    },",
    ),
    killedBy: '03.4',
    diagnosis: 'stuck-after-a-failure',
    listedAs: ['A handler that threw'],
  },
  {
    name: 'everything-is-handled',
    misconception: 'done means that the message was handled.',
    edits: inMailbox('if (current) end(current, as);', "if (current) end(current, 'handled');"),
    killedBy: '03.4',
    diagnosis: 'another-answer',
  },
  {
    name: 'counts-from-the-begin',
    misconception: 'The timeout is for the work, so it begins with the work.',
    edits: inMailbox(
      'begunAt = now;',
      'begunAt = now;\n        if (current) current = { ...current, until: now + patienceMs };',
    ),
    killedBy: '03.5',
    diagnosis: 'too-late',
    listedAs: ['The timeout begins'],
  },
  {
    name: 'free-after-a-deadline',
    misconception: 'The caller was told, so the handler can take the next message.',
    edits: inMailbox(
      'if (!current) {',
      'if (current && current.until <= now) current = undefined;\n      if (!current) {',
    ),
    killedBy: '03.5',
    diagnosis: 'begins-while-busy',
    listedAs: ['After a deadline'],
  },
  {
    name: 'two-answers',
    misconception: 'The handler has returned, so its caller must be told.',
    edits: inMailbox('if (!each.isAnswered) effects.push', 'effects.push'),
    killedBy: '03.5',
    diagnosis: 'answers-twice',
    listedAs: ['The handler has returned'],
    place: { file: 'mailbox.ts', symbol: 'done' },
  },
  {
    name: 'looks-when-free',
    misconception: 'While the handler works, there is nothing to decide.',
    edits: inMailbox('const late = [', 'if (current) return [];\n      const late = ['),
    killedBy: '03.5',
    diagnosis: 'too-late',
    listedAs: ['Checking deadlines only'],
  },
  {
    name: 'newest-first-when-late',
    misconception: 'The oldest message is lost anyway, so the newest one comes first.',
    edits: inMailbox(
      'current = waiting.shift();',
      'const isLate = waiting.some(({ until }) => until - now < patienceMs / 2);\n        current = isLate ? waiting.pop() : waiting.shift();',
    ),
    killedBy: '03.5',
    diagnosis: 'out-of-order',
  },
  {
    name: 'effects-outside-create',
    misconception: 'next empties the list of effects, so one list serves all mailboxes.',
    edits: [
      ...inMailbox('  let effects: Effect[] = [];\n', ''),
      ...inMailbox('export const create', 'let effects: Effect[] = [];\n\nexport const create'),
    ],
    killedBy: '03.4',
    diagnosis: 'state-outside-create',
    place: { file: 'mailbox.ts', symbol: 'effects' },
  },
  {
    name: 'begins-before-the-deadlines',
    misconception: 'A free handler comes first, and the deadlines after it.',
    edits: inMailbox(
      'const late = [',
      'if (!current && waiting.length > 0) {\n        current = waiting.shift()!;\n        begunAt = now;\n        effects.push({ begin: current.message });\n      }\n      const late = [',
    ),
    killedBy: '03.5',
    diagnosis: 'begins-after-the-deadline',
    listedAs: ['Beginning a message before'],
  },
  {
    name: 'removes-inside-the-loop',
    misconception: 'forEach visits every message, whatever I do to the list.',
    edits: [
      ...inMailbox('[...(current ? [current] : []), ...waiting]', '(current ? [current] : [])'),
      ...inMailbox(
        'waiting = waiting.filter(({ until }) => until > now);',
        "waiting.forEach((each, index) => {\n        if (each.until <= now) end(waiting.splice(index, 1)[0]!, 'deadline_exceeded');\n      });",
      ),
    ],
    killedBy: '03.5',
    diagnosis: 'too-late',
    listedAs: ['Removing from a list'],
  },
  {
    name: 'one-deadline-for-all',
    misconception: 'If one caller has timed out, those behind it have as well.',
    edits: inMailbox(
      'waiting = waiting.filter(',
      "if (late.length > 0) for (const each of waiting.splice(0)) end(each, 'deadline_exceeded');\n      waiting = waiting.filter(",
    ),
    killedBy: '03.5',
    diagnosis: 'gives-up-too-early',
  },
  {
    name: 'deadline-in-32-bits',
    misconception: 'A time is a small whole number.',
    edits: inMailbox('until: now + patienceMs', 'until: (now + patienceMs) | 0'),
    killedBy: '03.5',
    diagnosis: 'gives-up-too-early',
  },
  {
    name: 'no-deadline-after-finish',
    misconception: 'finish: every accepted message is still handled, so nobody times out.',
    edits: inMailbox('const late = [', 'const late = isClosed ? [] : ['),
    killedBy: '03.6',
    diagnosis: 'too-late',
  },
  {
    name: 'finish-drops-what-waits',
    misconception: 'Closing means: the last message is the one under way.',
    edits: inMailbox(
      "if (how === 'finish') return;",
      "if (how === 'finish') {\n        waiting = [];\n        return;\n      }",
    ),
    killedBy: '03.6',
    diagnosis: 'drops-at-close',
    listedAs: ['Closing means'],
  },
  {
    name: 'forgets-the-one-under-way',
    misconception: 'The handler will answer for its message.',
    edits: inMailbox('current ? [current, ...waiting] : waiting', 'waiting'),
    killedBy: '03.6',
    diagnosis: 'silent-at-close',
  },
  {
    name: 'open-after-close',
    misconception: 'Whoever comes later finds a full mailbox.',
    edits: inMailbox("if (isClosed) return 'stopped';", "if (isClosed) return 'full';"),
    killedBy: '03.6',
    diagnosis: 'accepts-after-close',
  },
  {
    name: 'full-by-places-only',
    misconception: 'Full means that all slots are taken.',
    edits: inMailbox(REFUSAL, ''),
    killedBy: '03.7',
    diagnosis: 'serves-too-few',
    listedAs: ['Refuse only when'],
  },
  {
    name: 'slow-once-slow-for-good',
    misconception: 'If a message takes too long, there is no sense in accepting one.',
    edits: inMailbox('waiting.length > 0 && (waiting', '(waiting'),
    killedBy: '03.7',
    diagnosis: 'refuses-when-idle',
    listedAs: ['What was slow once'],
  },
  {
    name: 'forgets-its-own-work',
    misconception: 'A caller waits for the messages in front of it.',
    edits: inMailbox('waiting.length + 2', 'waiting.length + 1'),
    killedBy: '03.7',
    diagnosis: 'serves-too-few',
  },
  {
    name: 'the-slowest-counts',
    misconception: 'I must be prepared for the slowest message that I have seen.',
    edits: inMailbox('workMs = now - begunAt;', 'workMs = Math.max(workMs, now - begunAt);'),
    killedBy: '03.7',
    diagnosis: 'refuses-too-many',
    place: { file: 'mailbox.ts', symbol: 'done' },
  },
  {
    name: 'ends-what-may-be-late',
    misconception: 'If the last message took too long, the next one takes too long as well.',
    edits: [
      ...inMailbox(REFUSAL, ''),
      ...inMailbox(
        'if (!current) {',
        "if (!current) {\n        while (waiting[0] && now + workMs >= waiting[0].until) end(waiting.shift()!, 'deadline_exceeded');",
      ),
    ],
    killedBy: '03.7',
    diagnosis: 'drops-when-free',
    place: { file: 'mailbox.ts', symbol: 'next' },
  },
  {
    name: 'waiting-counts-as-work',
    misconception: 'A message has taken the time from its post until it is done.',
    edits: inMailbox('workMs = now - begunAt;', 'workMs = now - current!.until + patienceMs;'),
    killedBy: '03.7',
    diagnosis: 'full-with-room',
  },
  {
    name: 'late-work-is-not-timed',
    misconception: 'If its caller has an answer, done has nothing more to do with a message.',
    edits: inMailbox(
      'if (current) end(current, as);\n      workMs = now - begunAt;',
      'if (!current!.isAnswered) workMs = now - begunAt;\n      end(current!, as);',
    ),
    killedBy: '03.7',
    diagnosis: 'serves-too-few',
  },
  {
    name: 'the-second-begins-later',
    misconception: 'The second message begins when the first caller has given up.',
    edits: inAnswers(
      "second: { as: 'deadline_exceeded', atMs: postsAtMs + patienceMs }",
      "second: { as: 'handled', atMs: patienceMs + 10 }",
    ),
    killedBy: '03.8',
    diagnosis: 'trace-answer-wrong',
  },
  {
    name: 'both-at-once',
    misconception: 'All callers time out at the same time.',
    edits: inAnswers(
      "second: { as: 'deadline_exceeded', atMs: postsAtMs + patienceMs }",
      "second: { as: 'deadline_exceeded', atMs: patienceMs }",
    ),
    killedBy: '03.8',
    diagnosis: 'trace-time-wrong',
  },
  {
    name: 'one-slow-message-is-enough',
    misconception: 'A message that takes too long shows every fault of a deadline.',
    edits: inAnswers(
      "message === 2 ? ['post 90', last] : ['post 50', 'post 40', last]",
      "['post 150']",
    ),
    killedBy: '03.9',
    diagnosis: 'witness-too-weak',
  },
];

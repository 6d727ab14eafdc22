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
    place: { file: 'mailbox.ts', symbol: 'waiting' },
  },
  {
    name: 'newest-first',
    misconception: 'The newest message is the most urgent one.',
    edits: inMailbox('current = waiting.shift();', 'current = waiting.pop();'),
    killedBy: '03.2',
    diagnosis: 'out-of-order',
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
    misconception: 'A message takes its place until it is done.',
    edits: inMailbox(
      'if (waiting.length >= placesMax)',
      'if (waiting.length + (current ? 1 : 0) >= placesMax)',
    ),
    killedBy: '03.3',
    diagnosis: 'full-with-room',
  },
  {
    name: 'no-bound',
    misconception: 'A list has room for everybody.',
    edits: inMailbox("if (waiting.length >= placesMax) return 'full';", ''),
    killedBy: '03.3',
    diagnosis: 'more-than-the-places',
  },
  {
    name: 'one-place-more',
    misconception: 'It is full when there are more messages than places.',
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
    misconception: 'The patience is for the work, so it begins with the work.',
    edits: inMailbox(
      'begunAt = now;',
      'begunAt = now;\n        if (current) current = { ...current, until: now + patienceMs };',
    ),
    killedBy: '03.5',
    diagnosis: 'too-late',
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
  },
  {
    name: 'two-answers',
    misconception: 'The handler has returned, so its caller must be told.',
    edits: inMailbox('if (!each.isAnswered) effects.push', 'effects.push'),
    killedBy: '03.5',
    diagnosis: 'answers-twice',
  },
  {
    name: 'looks-when-free',
    misconception: 'While the handler works, there is nothing to decide.',
    edits: inMailbox('const late = [', 'if (current) return [];\n      const late = ['),
    killedBy: '03.5',
    diagnosis: 'too-late',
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
    name: 'half-the-patience-for-the-work',
    misconception: 'Whoever is told earlier is told better.',
    edits: inMailbox('until: now + patienceMs', 'until: now + patienceMs / 2'),
    killedBy: '03.5',
    diagnosis: 'gives-up-too-early',
  },
  {
    name: 'no-deadline-after-finish',
    misconception:
      'finish: every accepted message is still handled, so nobody runs out of patience.',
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
    misconception: 'Full means that all places are taken.',
    edits: inMailbox(REFUSAL, ''),
    killedBy: '03.7',
    diagnosis: 'serves-too-few',
  },
  {
    name: 'slow-once-slow-for-good',
    misconception: 'If a message takes too long, there is no sense in accepting one.',
    edits: inMailbox('waiting.length > 0 && (waiting', '(waiting'),
    killedBy: '03.7',
    diagnosis: 'refuses-when-idle',
  },
  {
    name: 'the-slowest-counts',
    misconception: 'I must be prepared for the slowest message that I have seen.',
    edits: inMailbox('workMs = now - begunAt;', 'workMs = Math.max(workMs, now - begunAt);'),
    killedBy: '03.7',
    diagnosis: 'refuses-too-many',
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
    misconception: 'All callers run out of patience at the same time.',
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

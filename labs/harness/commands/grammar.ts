/** The grammar of `npm run lab` as two tables: all its words, and what each action takes. `request.ts` applies them. */
import { envelope } from '#reference/terminal/envelope.ts';
import type { OptionSpec } from '#reference/terminal/words.ts';

/** The labs of the kit for which `html` draws something. */
export const DRAWN_LABS = '00, 03, 05, 07 to 13 and 15 to 18';
/** The labs whose checks are runs of nodes. */
const RECORDED_LABS = '00, 07 and 15 to 18';
/** The labs whose nodes can be run by hand, with `play`. */
export const PLAYED_LABS = '00, 07 and 15 to 18';

/** A learner needs these every day. The help begins with them. */
export const DAILY: readonly string[] = ['watch', 'hint', 'questions', 'read'];

/** Every word of the command. */
export const optionSpec: OptionSpec = {
  watch: { summary: 'grades at every save, with keys for a hint and the next lab' },
  hint: { summary: 'shows the next hint; `hint 07.4`: for that check' },
  questions: {
    summary:
      'shows the questions for answers.ts; `questions 07.14 ann`: all events of one node in that question',
    mayBeValue: true,
  },
  read: {
    summary: 'opens the course as a book in the browser; `07 read`: at the chapter of that lab',
    mayBeValue: true,
  },
  all: {
    summary:
      'shows the long verdict, with a row for each check; `hint all`: the general hints of a check',
    mayBeValue: true,
  },
  test: {
    summary:
      'runs your own tests, the files NAME.test.ts, with vitest; `test watch`: at every save',
    mayBeValue: true,
  },
  diff: {
    summary:
      'compares your files with the stub; after a pass or give-up with the solution, if this kit has it',
  },
  reset: { summary: 'puts the stub back, and keeps a copy of your files for undo' },
  undo: { summary: 'takes back the last reset, or the last undo' },
  'give-up': {
    summary: 'lets diff show the solution, if this kit has it; the map then shows "gave up"',
  },
  debug: { summary: 'grades under the Node.js inspector, without limits' },
  versus: { summary: 'runs your layer next to the reference, up to the first difference' },
  graft: {
    summary:
      'runs a real node with your layer in it, among reference nodes; lab 13: a swarm in one process; lab 15: three servers of yours',
  },
  gate: {
    value: 'NUMBER',
    summary:
      'grades all labs up to the end of a phase, then one node with the layers that you have written',
  },
  capstone: {
    summary: 'runs a node made of your layers among reference nodes: simulated, then over QUIC',
  },
  stay: {
    summary:
      'with `capstone`: after a pass, keeps the three nodes running until Ctrl-C, and opens their live page',
    mayBeValue: true,
  },
  replay: {
    value: 'TOKEN',
    summary:
      'shows a failing run again, with all its events; a failure names its TOKEN if there is more to see',
  },
  play: {
    summary: `labs ${PLAYED_LABS}: runs your nodes in the browser, where you decide about each message; \`replay TOKEN play\`: starts with that run`,
  },
  html: {
    summary: `labs ${DRAWN_LABS}: draws the failure, or else what your code does, in the browser; also with \`replay TOKEN\``,
  },
  to: { value: 'FILE', summary: 'with `html`: writes the page to this file' },
  text: { summary: `labs ${RECORDED_LABS}: prints the failing run as lines of text` },
  mermaid: { summary: `labs ${RECORDED_LABS}: prints the failing run as a Mermaid diagram` },
  of: {
    value: 'PATH',
    summary: 'grades that folder or zip file instead, or `solution`, or `reference`',
  },
  as: { value: 'NAME', summary: 'asks the questions of that student of your class' },
  with: {
    value: 'mine',
    summary: 'also uses your other layers; `capstone with gossip,ledger`: exactly these layers',
  },
  without: { value: 'LAYERS', summary: 'with `capstone`: uses the reference for these layers' },
  seed: {
    value: 'TEXT',
    summary: 'tries other random inputs; the questions for answers.ts stay the same',
  },
  name: { value: 'NAME', summary: 'sets your name in a class; your questions depend on it' },
  case: { summary: 'another word for `questions`' },
  json: { summary: 'prints the result as JSON' },
  envelope,
  help: { summary: 'these lines' },
};

/** The forms in which a run can be drawn: a page, lines of text, a Mermaid diagram. */
export const FORMS = ['html', 'text', 'mermaid'] as const;
export type PictureForm = (typeof FORMS)[number];

/** An operand is a typed word that `optionSpec` does not have: `07`, `07.4`, `ann`. A `?` marks it as optional. */
type Operand = 'lab' | 'lab?' | 'check?' | 'node?';

export interface ActionSpec {
  readonly takes: readonly Operand[];
  /** The words that go with the action. `envelope` goes wherever `json` does. */
  readonly words: readonly string[];
  /** Why the action takes no lab, for the message that refuses one. */
  readonly whyNoLab?: string;
  /** Raises the number of operands that are read before one is refused as an unknown word. */
  readonly operandsMax?: number;
}

const QUESTIONS: ActionSpec = {
  takes: ['lab', 'check?', 'node?'],
  words: ['of', 'as', 'html', 'to'],
  operandsMax: 3,
};

const SPECS = {
  map: { takes: [], words: ['json'] },
  grade: {
    takes: ['lab', 'check?'],
    words: ['all', 'of', 'as', 'with', 'seed', 'json', ...FORMS, 'to'],
  },
  read: { takes: ['lab?'], words: [] },
  watch: { takes: ['lab', 'check?'], words: ['all', 'of', 'as', 'with', 'seed'] },
  hint: { takes: ['lab', 'check?'], words: ['all'] },
  questions: QUESTIONS,
  case: QUESTIONS,
  test: { takes: ['lab?'], words: ['of', 'watch'] },
  diff: { takes: ['lab'], words: ['of'] },
  reset: { takes: ['lab'], words: [] },
  undo: { takes: ['lab'], words: [] },
  'give-up': { takes: ['lab'], words: [] },
  debug: { takes: ['lab', 'check?'], words: ['all', 'of', 'as', 'with', 'seed', 'json'] },
  versus: { takes: ['lab'], words: ['of', 'seed'] },
  graft: { takes: ['lab'], words: ['of', 'with'] },
  gate: { takes: [], words: ['of', 'as', 'json'], whyNoLab: 'a gate is about all labs so far' },
  // Its operands are read only to explain the mistake in `capstone with gossip, ledger, trust`.
  capstone: { takes: [], words: ['of', 'with', 'without', 'seed', 'json', 'stay'], operandsMax: 2 },
  replay: { takes: ['lab?'], words: ['of', 'as', 'json', 'play', ...FORMS, 'to'] },
  play: { takes: ['lab', 'check?'], words: ['of'] },
  name: { takes: [], words: [], whyNoLab: 'your name is the same in all labs' },
  help: { takes: ['lab?'], words: Object.keys(optionSpec) },
} satisfies { readonly [action: string]: ActionSpec };

/** `grade` and `map` are not typed: without another action, the command grades the named lab, or shows the map. */
export type LabAction = keyof typeof SPECS;

export const ACTIONS: { readonly [Name in LabAction]: ActionSpec } = SPECS;

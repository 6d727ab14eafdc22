/** Wrong programs for lab 00. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('rumor.ts');

const TIMER = "host.setTimer('again', 1000);";
const RETRY = `rumor);\n    ${TIMER}`;
const GOSSIP = `heard;\n      ${TIMER}`;
const IS_OLD = 'heard.version <= rumor.version';
const NO_GOSSIP = edit(GOSSIP, 'heard;');
/** Lets a node know whether it has started the rumor. */
const IS_TELLER = [
  ...edit('let rumor', 'let isTeller = false;\n  let rumor'),
  ...edit('request({ text }) {', 'request({ text }) {\n      isTeller = true;'),
];

type Row = readonly [name: string, misconception: string, diagnosis: string, Mutant['edits']];

/** The function that has the mistake, for the diagnoses that name one. */
const FUNCTIONS: { readonly [diagnosis: string]: string } = {
  'never-hears': 'tell',
  'never-keeps': 'receive',
  'stops-halfway': 'receive',
  'goes-back': 'receive',
  'keeps-old': 'receive',
};

const killedBy = (check: string, rows: readonly Row[]): readonly Mutant[] =>
  rows.map(([name, misconception, diagnosis, edits]) => ({
    name,
    misconception,
    diagnosis,
    edits,
    killedBy: check,
    ...(FUNCTIONS[diagnosis] && { place: { file: 'rumor.ts', symbol: FUNCTIONS[diagnosis] } }),
  }));

export const covers: readonly string[] = ['labs/lab-00-rumor'];

export const mutants: readonly Mutant[] = [
  ...killedBy('00.1', [
    ['tells-once', 'A message that is sent arrives.', 'never-hears', edit(RETRY, 'rumor);')],
    [
      'retries-once',
      'The second try gets through.',
      'never-hears',
      [...edit(RETRY, 'rumor);'), ...edit('+ 1 };', `+ 1 };\n      ${TIMER}`)],
    ],
    [
      'sends-twice',
      'Two copies are not lost together.',
      'never-hears',
      edit(RETRY, 'rumor);\n    for (const other of others) host.send(other, rumor);'),
    ],
    [
      'sets-timeout',
      'A node has the timers of JavaScript.',
      'misuses-host',
      edit(GOSSIP, 'heard;\n      setTimeout(tell, 1000);'),
    ],
    [
      'echoes',
      'A node can pass on all that it hears, at once.',
      'endless',
      [...edit(GOSSIP, 'heard;\n      tell();'), ...edit(IS_OLD, 'false')],
    ],
    [
      'only-timer',
      'The timer is all that receive needs.',
      'never-keeps',
      edit('rumor = heard;', ''),
    ],
    [
      'shows-nothing',
      'The checks can read the variables of a node.',
      'no-view',
      edit('view: () => rumor.text,', ''),
    ],
  ]),
  ...killedBy('00.2', [
    ['keeps-it', 'The teller will reach everybody.', 'stops-halfway', NO_GOSSIP],
    [
      'forwards-once',
      'What is passed on needs no retry.',
      'stops-halfway',
      edit(GOSSIP, 'heard;\n      for (const other of others) host.send(other, rumor);'),
    ],
    [
      'pulls-from-teller',
      'Only the teller has to answer a node that asks for news.',
      'stops-halfway',
      [
        ...IS_TELLER,
        ...edit('host.send(other, rumor)', 'host.send(other, null)'),
        ...edit('return {', 'tell();\n  return {'),
        ...edit(
          '(_from, heard) {',
          '(from, heard) {\n      if (!heard && isTeller) host.send(from, rumor);\n      if (!heard) return;',
        ),
      ],
    ],
  ]),
  ...killedBy('00.3', [
    ['believes-all', 'What arrives last is the latest.', 'goes-back', edit(IS_OLD, 'false')],
    [
      'believes-first',
      'A node that knows a rumor needs no other.',
      'keeps-old',
      edit(IS_OLD, 'rumor.version > 0'),
    ],
    [
      'guards-teller',
      'Only the teller must be kept from old news.',
      'goes-back',
      [...IS_TELLER, ...edit(IS_OLD, 'isTeller')],
    ],
  ]),
];

export const pairs: readonly MutantPair[] = [
  { names: ['keeps-it', 'believes-first'] },
  { names: ['forwards-once', 'believes-first'] },
];

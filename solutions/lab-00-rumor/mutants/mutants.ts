/** Wrong programs for lab 00. */
import { inFile, type Mutant, type MutantPair } from '#labs/harness/matrix/mutant.ts';

const edit = inFile('rumor.ts');

const TIMER = "host.setTimer('again', 1000);";
const RETRY = `rumor);\n    ${TIMER}`;
const GOSSIP = `heard;\n      ${TIMER}`;
const IS_OLD = 'heard.version <= rumor.version';

type Row = readonly [name: string, misconception: string, diagnosis: string, Mutant['edits']];

const killedBy = (check: string, rows: readonly Row[]): readonly Mutant[] =>
  rows.map(([name, misconception, diagnosis, edits]) => ({
    name,
    misconception,
    diagnosis,
    edits,
    killedBy: check,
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
  ]),
  ...killedBy('00.2', [
    ['keeps-it', 'The teller will reach everybody.', 'stops-halfway', edit(GOSSIP, 'heard;')],
    [
      'forwards-once',
      'What is passed on needs no retry.',
      'stops-halfway',
      edit(GOSSIP, 'heard;\n      for (const other of others) host.send(other, rumor);'),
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
  ]),
];

export const pairs: readonly MutantPair[] = [
  { names: ['keeps-it', 'believes-first'] },
  { names: ['forwards-once', 'believes-first'] },
];

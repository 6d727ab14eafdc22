/** The page on contracts agrees with the language: its example runs, and its tables are tried row by row. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { afterAll, beforeAll, expect, it } from 'vitest';
import {
  DOCUMENT_BYTES_MAX,
  FUEL_MAX,
  NODES_MAX,
  PARAMETER_TYPES,
  VALUE_DEPTH_MAX,
  VALUE_WEIGHT_MAX,
} from '#contracts/contract-language.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import { MEMO_BYTES_MAX } from '#contracts/records.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { OPERATORS } from '#reference/operations/contract-language/operators.ts';
import { decode } from '#reference/operations/contract-language/values.ts';
import { ownCapability, readAgreement } from '#reference/operations/agreements/agreements.ts';
import { resultOf, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import {
  codesIn,
  hasTables,
  namesUnder,
  pageOf,
  rowsUnder,
  sectionOf,
  table,
  tablesIn,
} from './page.ts';
import { found, inOneLine, type Cooperative } from './worked.ts';

type Fields = { readonly [key: string]: Json };

const PAGE = 'contracts';
const EXAMPLE = /```json\n(.*?)```/s.exec(pageOf(PAGE))![1]!;
const example = JSON.parse(EXAMPLE) as Fields & { readonly rules: readonly Fields[] };
const [CALLER, OTHER] = ['did:key:caller', 'did:key:other'] as [Did, Did];

const isDid = (text: string): boolean => text.startsWith('did:key:');
const integer = (value: number): Json => ({ integer: String(value) });
const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** The example with other fields, and with other fields in its rule. */
const documentWith = (rule: Fields, fields: Fields = {}): Json => ({
  ...example,
  rules: [{ name: 'r', parameters: [], requires: [], body: [], ...rule }],
  ...fields,
});

const STATE = { x: { integer: '7' }, out: { list: [] } };

/** Runs statements. Gives the status if they are refused. */
const outcomeOf = (body: readonly Json[]) => {
  const read = readAgreement(documentWith({ body }, { state: STATE }), isDid);
  if (!read.ok) return read;
  const call = { rule: 'r', arguments: {}, caller: CALLER, time: 5 };
  return read.value.run(STATE, { ...call, capabilities: ownCapability(CALLER) });
};

/** The value of an expression, or the status of its refusal. */
const valueOf = (expression: Json): Json => {
  const ran = outcomeOf([{ let: ['x', integer(6)] }, { set: ['out', { list: [expression] }] }]);
  return ran.ok ? (ran.value.state['out']!.list as readonly Json[])[0]! : ran.status;
};

const SAMPLES: Fields = {
  integer: integer(1),
  string: { string: 'a' },
  boolean: { boolean: true },
  did: { did: OTHER },
  list: { list: [integer(3), integer(4)] },
  map: { map: { a: integer(3) } },
};

/** The names that a function of the language has a `case` for. */
const casesIn = (file: string): string[] =>
  [...textOf(`reference/operations/contract-language/${file}`).matchAll(/case '(\w+)':/g)].map(
    ([, name = '']) => name,
  );
const keyOf = (form: string): string => /^\{"(\w+)"/.exec(form)![1]!;

/** A form of the page, with these values for A, B and C, and these statements for each `[...]`. */
const filled = (form: string, values: readonly Json[], body: readonly Json[] = []): Json =>
  JSON.parse(
    form.replaceAll(/\b[ABC]\b|\[\.\.\.\]/g, (place) =>
      JSON.stringify(place.length === 1 ? values['ABC'.indexOf(place)] : body),
    ),
  ) as Json;

let coop: Cooperative;
let [file, run, memo] = ['', '', ''];

beforeAll(async () => {
  coop = await found();
  file = join(temporary(), 'repairs.json');
  writeFileSync(file, EXAMPLE);
  const repair = `contract run "${file}" repair mechanic=alice`;
  await coop.show('bob', `contract check "${file}"`);
  await coop.show('bob', `${repair} time=5`, 1);
  await coop.show('bob', `${repair} time=2.5`);
  await coop.show('bob', `contract state "${file}"`);
  run = coop.block().replaceAll(`"${file}"`, 'repairs.json');
  const dry = await coop.run('bob', `${repair} time=2.5 dry json`);
  memo = resultOf<{ body: { memo: string } }>(dry)
    .body.memo.replace(coop.dids.alice, 'did:key:z6Mk...')
    .replace(/\d{13}/, '1777887000000');
});
afterAll(() => coop.close());

hasTables(PAGE, {
  'a run': () => run,
  'a memo': () => `    ${memo}`,
  limits: () =>
    table(
      ['what', 'at most'],
      [
        ['the document', `${DOCUMENT_BYTES_MAX / 1_024} KiB`],
        ['expressions and statements in the document', grouped(NODES_MAX)],
        ['fuel of a run', grouped(FUEL_MAX)],
        ['weight of each value', grouped(VALUE_WEIGHT_MAX)],
        ['levels of lists and maps', grouped(VALUE_DEPTH_MAX)],
        ['the call in the memo', `${MEMO_BYTES_MAX / 1_024} KiB`],
      ],
    ),
});

it('has the fields of a document and of a rule', () => {
  const fields = [...Object.keys(example), ...Object.keys(example.rules[0]!)];
  expect(namesUnder(PAGE, 'The document')).toEqual(fields);
});

const TRUE = { boolean: true };

it.each<[RegExp, (count: number) => Json]>([
  [/a text of 1 to (\d+)/, (count) => documentWith({}, { name: 'a'.repeat(count) })],
  [
    /(\d+) DIDs/,
    (count) => documentWith({}, { participants: times(count, (i) => `did:key:${i}`) }),
  ],
  [
    /(\d+) named/,
    (count) =>
      documentWith({}, { state: Object.fromEntries(times(count, (i) => [`s${i}`, TRUE])) }),
  ],
  [
    /(\d+) rules/,
    (count) => ({
      ...example,
      rules: times(count, (i) => ({ ...example.rules[0], name: `r${i}` })),
    }),
  ],
  [
    /(\d+) objects with a `name`/,
    (count) => documentWith({ parameters: times(count, (i) => ({ name: `p${i}`, type: 'did' })) }),
  ],
  [
    /(\d+) objects with `says`/,
    (count) => documentWith({ requires: times(count, () => ({ says: 'a', holds: TRUE })) }),
  ],
  [
    /which has 1 to (\d+)/,
    (count) => documentWith({ requires: [{ says: 'a'.repeat(count), holds: TRUE }] }),
  ],
  [/variable has 1 to (\d+)/, (count) => documentWith({ name: 'a'.repeat(count) })],
  [
    /take 2 to (\d+) booleans/,
    (count) => documentWith({ requires: [{ says: 'a', holds: { or: times(count, () => TRUE) } }] }),
  ],
])('has the bound %s', (pattern, make) => {
  const most = Number(pattern.exec(inOneLine(pageOf(PAGE)))![1]);
  const isRead = (count: number): boolean => readAgreement(make(count), isDid).ok;
  expect([isRead(most), isRead(most + 1)]).toEqual([true, false]);
});

it('shows each type as it is written and as it is typed', async () => {
  const rows = rowsUnder(PAGE, 'Types').map((row) => row.map((cell) => codesIn(cell)[0]!));
  expect(rows.map(([type]) => type)).toEqual(PARAMETER_TYPES);
  const parameters = rows.map(([type = '']) => ({ name: type, type }));
  const transfer = {
    provider: { variable: 'did' },
    receiver: { given: 'caller' },
    amount: integer(1),
  };
  const all = { list: parameters.map(({ name }) => ({ variable: name })) };
  const body = [{ transfer }, { set: ['out', all] }];
  writeFileSync(file, JSON.stringify(documentWith({ parameters, body }, { state: STATE })));
  const typed = rows.map(([type, , word = '']) => `${type}${word.slice(1).replaceAll("'", '')}`);
  const ran = await coop.run('bob', `contract run "${file}" r ${typed.join(' ')} dry json`);
  expect(resultOf<{ state: { out: { list: Json } } }>(ran).state.out.list).toEqual(
    rows.map(([, written = '']): unknown =>
      JSON.parse(written.replace('did:key:z6Mk...', coop.dids.alice)),
    ),
  );
});

it('has every expression, in a form that runs', () => {
  const forms = namesUnder(PAGE, 'Expressions');
  const names = new Set([...Object.keys(SAMPLES), ...forms.map(keyOf)]);
  expect(names).toEqual(new Set(casesIn('expressions.ts')));
  const FALSE = { boolean: false };
  expect(forms.map((form) => valueOf(filled(form, [FALSE, TRUE, integer(9)])))).toEqual([
    integer(6),
    integer(7),
    { did: CALLER },
    integer(5),
    FALSE,
    TRUE,
    integer(9),
  ]);
});

it('has every operator, with exactly the operands that it takes', () => {
  const rows = rowsUnder(PAGE, 'Operators').map((row) => row.map(codesIn));
  expect(namesUnder(PAGE, 'Operators')).toEqual([...OPERATORS.keys()]);
  const types = Object.keys(SAMPLES);
  const combinations = (choices: readonly (readonly string[])[]): string[][] =>
    choices.reduce<string[][]>(
      (all, choice) => all.flatMap((before) => choice.map((type) => [...before, type])),
      [[]],
    );
  for (const [[name = ''] = [], forms = []] of rows) {
    const promised = forms.flatMap((form) =>
      combinations(form.split(', ').map((type) => (type === 'any' ? types : [type]))),
    );
    const taken = combinations(times(OPERATORS.get(name)![0], () => types)).filter(
      (each) => typeof valueOf({ [name]: each.map((type) => SAMPLES[type]!) }) === 'object',
    );
    expect([name, promised.map(String).sort()]).toEqual([name, taken.map(String).sort()]);
  }
});

it('has the formulas of the operators on integers', () => {
  const rows = rowsUnder(PAGE, 'Operators').filter((row) => row[1] === '`integer, integer`');
  expect(rows).toHaveLength(9);
  for (const [[name = ''] = [], , [formula = ''] = []] of rows.map((row) => row.map(codesIn))) {
    for (const A of [-7, 2, 7]) {
      const result = runInNewContext(formula, { A: BigInt(A), B: 2n }) as bigint | boolean;
      expect(valueOf({ [name]: [integer(A), integer(2)] })).toEqual(
        typeof result === 'boolean' ? { boolean: result } : { integer: String(result) },
      );
    }
  }
});

it('has every statement, in a form that runs', () => {
  const forms = namesUnder(PAGE, 'Statements');
  expect(forms.map(keyOf)).toEqual(casesIn('statements.ts'));
  const operands: { readonly [name: string]: readonly Json[] } = {
    let: [TRUE],
    set: [integer(1)],
    when: [TRUE],
    each: [SAMPLES['map']!],
    transfer: [{ did: OTHER }, { did: CALLER }, integer(3)],
  };
  const ran = outcomeOf(forms.map((form) => filled(form, operands[keyOf(form)]!)));
  expect(ran).toMatchObject({
    value: {
      state: { x: integer(1) },
      accounts: [
        { account: CALLER, credit: '3' },
        { account: OTHER, debit: '3' },
      ],
    },
  });
});

it('has the weights of values', () => {
  const section = sectionOf(PAGE, 'Fuel and weight');
  const empty: Fields = {
    ...SAMPLES,
    string: { string: '' },
    list: { list: [] },
    map: { map: {} },
  };
  const weightOf = (value: Json | undefined) => decode(value, isDid)?.weight;
  for (const [types = '', weight = ''] of tablesIn(section)[0]!) {
    for (const type of codesIn(types)) expect(weightOf(empty[type])).toBe(parseInt(weight));
  }
  const length = Number(/each (\d+) characters/.exec(section)![1]);
  const weights = [length, length + 1].map((count) => weightOf({ string: 'a'.repeat(count) }));
  expect(weights).toEqual([2, 3]);
});

it('says how old the time of a call may be', () => {
  const [, seconds] = /more than (\d+) seconds before/.exec(inOneLine(pageOf(PAGE)))!;
  const source = textOf('reference/operations/agreements/agreements.ts');
  expect(source).toContain(`SIGNING_MS_MAX = ${seconds}_000;`);
});

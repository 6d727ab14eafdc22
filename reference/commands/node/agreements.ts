/**
 * The command `node contract`: checks a contract (a JSON file with rules about payments), runs a rule, or shows its
 * state.
 */
import { CONTENT_BYTES_MAX } from '#contracts/content.ts';
import type { Contract } from '#contracts/contract-language.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Json } from '#contracts/identifiers.ts';
import { accepted } from '#contracts/outcome.ts';
import { ask } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { keyWarningLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { warnOfOddText } from '#reference/terminal/odd-text.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import { counted, pairs, table } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { offlineWord, openToSign, signedEntry } from './payments/signing.ts';
import { choice, show, subcommand } from './subcommand.ts';

/** Parses the file as strict JSON, because two parsers could read a duplicate key differently. */
const readDocument = async (file: string): Promise<Json> => {
  const bytes = await readNamedText(file, CONTENT_BYTES_MAX).catch((error: unknown) => {
    throw new Fault('usage', `${file}: ${messageOf(error)}. Expected the file of a contract`);
  });
  const { contentLayer } = await import('#reference/daemon/home/key-and-genesis.ts');
  const parsed = contentLayer().parse(bytes);
  if (parsed.ok) {
    warnOfOddText(file, bytes.toString(), 'contract');
    return parsed.value;
  }
  throw new Fault('usage', `${file} is not strict JSON: ${parsed.reason}`);
};

const view = ({ id, name, participants, currency, rules }: Contract) => ({
  contract: name,
  id,
  currency,
  participants: participants ? [...participants] : 'everybody',
  rules: rules.map((rule) => ({
    name: rule.name,
    parameters: rule.parameters.map((each) => ({ ...each })),
  })),
});

const printContract = ({
  rules,
  participants,
  ...facts
}: ReturnType<typeof view>): readonly string[] => [
  ...pairs({
    ...facts,
    participants: typeof participants === 'string' ? participants : participants.join(', '),
  }),
  'rules:',
  ...rules.map(({ name, parameters }) => {
    const words = parameters.map((each) => `${each.name}=${each.type.toUpperCase()}`);
    return `  ${[name, ...words].join(' ')}`;
  }),
];

/** Checks a contract against the rules of the contract language, which needs no node. */
const check = async (_home: Home, args: ParsedArgs): Promise<number> => {
  const document = await readDocument(args.rest[0]!);
  const { readAgreement } = await import('#reference/operations/agreements/agreements.ts');
  const { publicKeyOf } = await import('#reference/daemon/home/key-and-genesis.ts');
  const read = readAgreement(document, (did) => publicKeyOf(did).ok);
  return show(read.ok ? accepted(view(read.value)) : read, args, printContract);
};

/** Parses arguments such as `time=3`. */
const argumentsIn = (words: readonly string[]): { readonly [name: string]: string } => {
  const given = words.map((word): readonly [string, string] => {
    const [name = '', ...rest] = word.split('=');
    if (name === '' || rest.length === 0) {
      throw new Fault('usage', `contract run: expected NAME=VALUE, got "${word}"`);
    }
    return [name, rest.join('=')];
  });
  const twice = given.find(([name], index) => given.findIndex(([other]) => other === name) < index);
  if (twice) throw new Fault('usage', `contract run: "${twice[0]}" was given twice`);
  return Object.fromEntries(given);
};

const printRun = ({
  contract: name,
  rule,
  currency,
  lines,
  id,
  keyWarning,
}: ResultOf<'contract.run'>): readonly string[] => [
  `${rule} of ${name}, in ${currency}:`,
  ...table(
    ['account', 'change', 'did'],
    lines.map((line) => [line.name, line.change, line.did]),
  ),
  id === null ? 'nothing was signed' : `entry ${short(id)} is signed and stored here`,
  ...keyWarningLines(keyWarning),
];

const run = async (home: Home, args: ParsedArgs): Promise<number> => {
  const {
    values,
    rest: [file = '', rule = '', ...words],
  } = args;
  const given = argumentsIn(words);
  const document = await readDocument(file);
  await using node = openToSign(home, args);
  const answer = await node.ask('contract.run', {
    document,
    rule,
    arguments: given,
    dry: values.has('dry'),
    most: values.get('most'),
    anyway: values.has('anyway'),
  });
  return await node.show(answer, printRun, signedEntry('payment'));
};

const state = async (home: Home, args: ParsedArgs): Promise<number> => {
  const answer = await ask(home, 'contract.state', {
    document: await readDocument(args.rest[0]!),
  });
  return show(answer, args, (agreed) => [
    `${agreed.contract}, ${agreed.id}`,
    `made by ${counted(agreed.counted, 'entry', 'entries')}, ${agreed.passedOver} passed over`,
    ...pairs(agreed.state),
  ]);
};

export const contract = choice({
  name: 'contract',
  summary: 'checks or runs a contract about payments',
  verbs: {
    check: subcommand({
      summary: 'checks a contract, and lists its rules',
      usage: 'FILE',
      restMin: 1,
      restMax: 1,
      run: check,
    }),
    run: subcommand({
      summary: 'runs a rule, and signs the resulting entry',
      usage: 'FILE RULE NAME=VALUE...',
      restMin: 2,
      restMax: 2 + 16,
      words: {
        dry: { summary: 'shows the entry and signs nothing' },
        most: { value: 'AMOUNT', summary: 'the largest amount that the rule may cost you' },
        anyway: { summary: 'pays even a DID that is no member, or with a forked key' },
        ...offlineWord,
      },
      run,
    }),
    state: subcommand({
      summary: 'shows the current state of a contract',
      usage: 'FILE',
      restMin: 1,
      restMax: 1,
      run: state,
    }),
  },
});

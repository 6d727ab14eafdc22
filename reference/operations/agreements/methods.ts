/** The node's methods `contract.run` and `contract.state`. Each request includes the contract's document. */
import * as z from 'zod';
import {
  NAME_PATTERN,
  PARAMETERS_MAX,
  type Contract,
  type Parameter,
} from '#contracts/contract-language.ts';
import { ledgerTopic, type Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { MEMO_BYTES_MAX, netsOf, type EntryLine } from '#contracts/records.ts';
import { currencyNamed } from '#reference/layers/shared/names/currency.ts';
import { formatAmount, parseAmount } from '../shared/amounts.ts';
import { peopleIn, change, currencyOf, method, ok, who } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import type { PersonStatus } from '../shared/resolve-person.ts';
import { memoOf, ownCapability, readAgreement, stateOf } from './agreements.ts';
import { keyWarningOf, refusalIfUnspendable } from '../credit/forks.ts';
import { explainRefusal } from '../credit/refusals.ts';
import { refusalIfNoMember } from '../payments/payee.ts';

const document: z.ZodType<Json, Json> = z.json();
/** The maximum length of one argument, as typed. */
const ARGUMENT_CHARACTERS_MAX = 4_096;

type ArgumentStatus = 'argument_invalid' | PersonStatus;

const invalid = (name: string, expected: string, text: string) =>
  refused('argument_invalid', `${name}: expected ${expected}, got ${text.slice(0, 64)}`);

/** Parses a text as the value of a parameter. A list is names separated by commas, or JSON. A map is JSON. */
const argumentOf = (
  node: Node,
  { name, type }: Parameter,
  text: string,
  decimals: number,
): Outcome<Json, ArgumentStatus> => {
  switch (type) {
    case 'integer':
      return /^-?\d{1,19}$/.test(text)
        ? ok({ integer: String(BigInt(text)) })
        : invalid(name, 'a whole number', text);
    case 'amount': {
      const amount = parseAmount(text, decimals);
      return amount.ok ? ok({ integer: String(amount.value) }) : invalid(name, 'an amount', text);
    }
    case 'string':
      return ok({ string: text });
    case 'boolean':
      return text === 'true' || text === 'false'
        ? ok({ boolean: text === 'true' })
        : invalid(name, 'true or false', text);
    case 'did': {
      const found = who(node, text);
      return found.ok ? ok({ did: found.value }) : found;
    }
    case 'list':
    case 'map':
      return /^[[{]/.test(text) ? jsonOf(name, type, text) : namesOf(node, name, type, text);
  }
};

const jsonOf = (
  name: string,
  type: 'list' | 'map',
  text: string,
): Outcome<Json, ArgumentStatus> => {
  try {
    return ok({ [type]: JSON.parse(text) as Json });
  } catch {
    return invalid(name, `the JSON of a ${type}`, text);
  }
};

const namesOf = (node: Node, name: string, type: 'list' | 'map', text: string) => {
  if (type === 'map') return invalid(name, 'the JSON of a map', text);
  const people: Json[] = [];
  for (const each of peopleIn(node, [text])) {
    const found = who(node, each);
    if (!found.ok) return found;
    people.push({ did: found.value });
  }
  return ok({ list: people });
};

type Arguments = { readonly [name: string]: Json };

const argumentsOf = (
  node: Node,
  contract: Contract,
  asked: { readonly rule: string; readonly arguments: { readonly [name: string]: string } },
  decimals: number,
): Outcome<Arguments, ArgumentStatus | 'rule_unknown'> => {
  const rule = contract.rules.find(({ name }) => name === asked.rule);
  if (!rule) {
    const names = contract.rules.map(({ name }) => name).join(', ');
    return refused('rule_unknown', `expected one of ${names}, got ${asked.rule.slice(0, 64)}`);
  }
  const values: [string, Json][] = [];
  for (const [name, text] of Object.entries(asked.arguments)) {
    const parameter = rule.parameters.find((each) => each.name === name);
    if (!parameter) {
      const names = rule.parameters.map((each) => `${each.name}=${each.type.toUpperCase()}`);
      return refused('argument_invalid', `expected ${names.join(' ') || 'nothing'}, got ${name}`);
    }
    const value = argumentOf(node, parameter, text, decimals);
    if (!value.ok) return value;
    values.push([name, value.value]);
  }
  return { ok: true, value: Object.fromEntries(values) };
};

const lineView = (node: Node, { account, debit, credit }: EntryLine, decimals: number) => ({
  name: nameOf(account, node.network.genesis),
  did: account,
  change: formatAmount(BigInt(debit ?? `-${credit}`), decimals, true),
});

const agreementOf = (node: Node, given: Json) => {
  const read = readAgreement(given, node.isDid);
  if (!read.ok) return read;
  // Other nodes read the same document, so a singular such as `hour` does not match the currency `hours` here.
  const currency = currencyOf(node, read.value.currency, currencyNamed);
  return currency.ok
    ? ({ ok: true, value: { contract: read.value, ...currency.value } } as const)
    : currency;
};

const ruleCall = z.strictObject({
  document,
  rule: z.string().max(64),
  arguments: z
    .record(z.string().regex(NAME_PATTERN), z.string().max(ARGUMENT_CHARACTERS_MAX))
    .refine((given) => Object.keys(given).length <= PARAMETERS_MAX, 'too many'),
  dry: z.boolean().default(false),
  /** The highest amount that the rule may make this node pay. */
  most: z.string().max(64).optional(),
  /** Whether to sign even if a payee is no member, or could not spend the amount. */
  anyway: z.boolean().default(false),
});

const run = async (node: Node, asked: z.infer<typeof ruleCall>) => {
  const agreement = agreementOf(node, asked.document);
  if (!agreement.ok) return agreement;
  const { contract, decimals } = agreement.value;
  const values = argumentsOf(node, contract, asked, decimals);
  if (!values.ok) return values;
  const most = asked.most === undefined ? undefined : parseAmount(asked.most, decimals);
  if (most && !most.ok) return most;
  const call = { rule: asked.rule, arguments: values.value, time: Date.now() };
  const { state } = stateOf(node, contract);
  const capabilities = ownCapability(node.did, most?.value);
  const ran = contract.run(state, { ...call, caller: node.did, capabilities });
  if (!ran.ok) {
    const { status, reason } = ran;
    const units = `${reason}, in the smallest units of ${contract.currency}`;
    return status === 'not_permitted' && most ? refused(status, units) : ran;
  }
  const { accounts, fuelUsed } = ran.value;
  if (accounts.length === 0) {
    return refused('nothing_moved', `${asked.rule} moves nothing: there is no entry to sign`);
  }
  const memo = memoOf(call);
  if (Buffer.byteLength(memo) > MEMO_BYTES_MAX) {
    return refused('argument_invalid', `the arguments take more than ${MEMO_BYTES_MAX} bytes`);
  }
  const body = { accounts, memo, contract: contract.id };
  const view = {
    contract: contract.name,
    rule: asked.rule,
    currency: contract.currency,
    lines: accounts.map((line) => lineView(node, line, decimals)),
    state: { ...ran.value.state } as Json,
    fuelUsed,
    peers: linkedMembers(node).length,
    ...keyWarningOf(node, ledgerTopic(contract.currency)),
  };
  if (asked.dry) return ok({ ...view, id: null, body: body as unknown as Json });
  const payees = [...netsOf(accounts)].flatMap(([did, net]) =>
    net > 0n && did !== node.did ? did : [],
  );
  const refusal =
    payees.map((did) => refusalIfNoMember(node, did)).find(Boolean) ??
    refusalIfUnspendable(node, ledgerTopic(contract.currency));
  if (refusal && !asked.anyway) return refusal;
  const entered = await node.enter(contract.currency, body);
  if (entered.ok) return ok({ ...view, id: entered.value, body: null });
  const cost = -(netsOf(accounts).get(node.did) ?? 0n);
  return explainRefusal(node, { name: contract.currency, decimals }, cost, entered);
};

const state = (node: Node, asked: { readonly document: Json }) => {
  const agreement = agreementOf(node, asked.document);
  if (!agreement.ok) return agreement;
  const { contract } = agreement.value;
  const { state: agreed, counted, passedOver } = stateOf(node, contract);
  return ok({
    contract: contract.name,
    id: contract.id,
    state: { ...agreed },
    counted,
    passedOver,
  });
};

export const agreementMethods = {
  'contract.run': change(
    'runs a rule of a contract, and signs or shows the resulting entry',
    ruleCall,
    run,
  ),
  'contract.state': method(
    'computes the state of a contract from its entries',
    z.strictObject({ document }),
    state,
  ),
};

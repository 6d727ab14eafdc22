/**
 * The contract language: agreements about transfers, written as a JSON document that every node interprets in the same
 * way. `modules/manual/contracts.md` describes the language.
 *
 * A contract has rules. A rule moves amounts of one currency between accounts, and changes the state of the contract.
 *
 * A run is a pure function of the document, the state, the call and the time of the call. It returns either a new state
 * and the lines of one entry, or a refusal. Every node gets the same result, for these reasons:
 *
 * - The interpreter has no clock and no random numbers.
 * - A loop can only iterate over a list.
 * - Every step costs fuel, and every value has a size limit.
 * - Lists are traversed in order, and maps in the order of their keys.
 *
 * A transfer names the account that **provided** a service and the account that **received** it. The provider is
 * debited, so its balance rises. The receiver is credited, so its balance falls.
 *
 * All transfers of a run form one entry. Exactly one balance falls by that entry: the balance of the payer, who signs
 * it. The call must have a capability for the payer's account.
 */
import type { Content } from './content.ts';
import type { Did, Json } from './identifiers.ts';
import type { Outcome } from './outcome.ts';
import type { EntryLine } from './records.ts';

/** Why a document is not a valid contract. The first problem from the top of the document decides the status. */
export const CONTRACT_STATUSES = [
  /** The document has no canonical text, or that text is larger than `DOCUMENT_BYTES_MAX`. */
  'document_invalid',
  /** The document has wrong keys, wrong types, or more items than a limit in this file allows. */
  'malformed',
  /** A name does not match `NAME_PATTERN`. */
  'name_invalid',
  /** A name is declared twice. */
  'name_taken',
  /** A variable or a state is used, but is not declared before that place. */
  'name_unknown',
  /** The language has no such expression or statement. */
  'node_unknown',
  /** The document has more than `NODES_MAX` expressions and statements. */
  'too_many_nodes',
  /** A literal is not a valid value, or exceeds the limits for values. */
  'value_invalid',
] as const;
/** One of `CONTRACT_STATUSES`. */
export type ContractStatus = (typeof CONTRACT_STATUSES)[number];

/** Why a run was refused. The first problem decides the status. A refused run changes neither state nor ledger. */
export const RUN_STATUSES = [
  'rule_unknown',
  'caller_not_participant',
  'argument_invalid',
  'requirement_failed',
  'fuel_exhausted',
  'type_mismatch',
  'integer_overflow',
  'division_by_zero',
  'key_unknown',
  'value_too_large',
  'participant_unknown',
  'amount_not_positive',
  'transfer_to_self',
  /** A balance would fall without a capability for its account, or by more than the capability allows. */
  'not_permitted',
  /** The balances of several accounts would fall. */
  'payers_differ',
  'too_many_lines',
] as const;
/** One of `RUN_STATUSES`. */
export type RunStatus = (typeof RUN_STATUSES)[number];

/** The pattern for names of contracts, rules, parameters, states and variables. */
export const NAME_PATTERN = /^[a-z][A-Za-z0-9]{0,31}$/;
/** Maximum size of the canonical text of a document, in bytes. */
export const DOCUMENT_BYTES_MAX = 65_536;
/** Maximum number of expressions and statements in one document. */
export const NODES_MAX = 4_096;
/** Maximum number of participants in one document. */
export const PARTICIPANTS_MAX = 100;
/** Maximum number of state variables in one contract. */
export const STATES_MAX = 64;
/** Maximum number of rules in one contract. */
export const RULES_MAX = 64;
/** Maximum number of parameters of one rule. */
export const PARAMETERS_MAX = 16;
/**
 * Maximum fuel for one run. Each expression, statement and loop iteration costs 1. An operation that copies or compares
 * values costs additional fuel, in proportion to their size.
 */
export const FUEL_MAX = 10_000;
/**
 * Maximum weight of a value.
 *
 * - An integer or a boolean weighs 1, and a DID weighs 3.
 * - A string weighs `1 + ceil(length / 32)`.
 * - A list or a map weighs 1 plus the weights of its values and keys.
 */
export const VALUE_WEIGHT_MAX = 1_024;
/** Maximum nesting depth of lists and maps. */
export const VALUE_DEPTH_MAX = 8;

/** The types of values. A list or a map may contain values of any type. */
export const VALUE_TYPES = ['integer', 'string', 'boolean', 'did', 'list', 'map'] as const;
/** One of `VALUE_TYPES`. */
export type ValueType = (typeof VALUE_TYPES)[number];

/**
 * The types of parameters. An `amount` is an integer above 0, in minor units. People type it like the amount of a
 * payment.
 */
export const PARAMETER_TYPES = [...VALUE_TYPES, 'amount'] as const;
/** One of `PARAMETER_TYPES`. */
export type ParameterType = (typeof PARAMETER_TYPES)[number];

/** The name and the type of one parameter of a rule. */
export interface Parameter {
  readonly name: string;
  readonly type: ParameterType;
}

/**
 * A value as JSON: an object whose only key is the type of the value.
 *
 * - `{"integer":"-5"}`, in the signed 64-bit range
 * - `{"string":"x"}`
 * - `{"boolean":true}`
 * - `{"did":"did:key:..."}`
 * - `{"list":[value, ...]}`
 * - `{"map":{"key":value}}`
 */
export type JsonValue = { readonly [Type in ValueType]?: Json };

/** The state of a contract: the value of each state variable, by its name. */
export type ContractState = { readonly [name: string]: JsonValue };

/** The permission to lower the balance of an account in one run, by at most `fallsMax` minor units. */
export interface Capability {
  readonly account: Did;
  readonly fallsMax: bigint;
}

/** One call of a rule: its arguments, its caller, its time and its limits. */
export interface Call {
  readonly rule: string;
  /** One value for each parameter of the rule, by name. Other names are not allowed. */
  readonly arguments: { readonly [name: string]: Json };
  readonly caller: Did;
  /** The time of the call, in milliseconds since 1970. The rule has no other source of time. */
  readonly time: number;
  readonly capabilities: readonly Capability[];
  /** The fuel for this run. `FUEL_MAX` is the default and the maximum. */
  readonly fuelMax?: number;
}

/** The result of a successful run. */
export interface Effects {
  readonly state: ContractState;
  /**
   * The lines of the entry: one for each account, sorted by account. Exactly one line is a credit, and it equals the
   * sum of the debits. Empty if no balance changes.
   */
  readonly accounts: readonly EntryLine[];
  readonly fuelUsed: number;
}

/** A document that passed the checks. It can be run any number of times. */
export interface Contract {
  /** The hash of the document's canonical text. An entry names its contract by this id. */
  readonly id: string;
  readonly name: string;
  /** The accounts that may call a rule or appear in a transfer. Undefined means all accounts. */
  readonly participants: readonly Did[] | undefined;
  readonly currency: string;
  readonly rules: readonly { readonly name: string; readonly parameters: readonly Parameter[] }[];
  /** The state before the first run. */
  readonly initial: ContractState;
  /**
   * Runs one rule, and does not change its arguments. The caller must pass a state of this contract. Any other `state`
   * is a bug of the caller, so `run` throws.
   */
  run(state: ContractState, call: Call): Outcome<Effects, RunStatus>;
}

/** Makes contracts from documents. */
export interface ContractLanguage {
  /** Checks the whole document once, so that a run never finds a malformed part. */
  read(document: Json): Outcome<Contract, ContractStatus>;
}

/** The dependencies of the language: canonical text, and a check for DIDs. */
export interface ContractLanguageOptions {
  readonly content: Content;
  readonly isDid: (text: string) => boolean;
}

/** Makes the language. */
export type CreateContractLanguage = (options: ContractLanguageOptions) => ContractLanguage;

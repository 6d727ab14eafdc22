/**
 * The types of `NodeMethods` are written by hand, for their comments. The compiler compares them here with what the
 * methods take and answer, and `type-tests.system.test.ts` reports each difference.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { NodeErrorCode, NodeMethods } from '#reference/library/node.ts';
import type { MethodName, methods, ParamsOf, ResultOf } from '#reference/operations/methods.ts';

type Name = keyof NodeMethods;
type Takes<Method extends Name> = Exclude<Parameters<NodeMethods[Method]>[0], undefined>;

/** Each field of a type as a text, such as `entries[].settled: boolean`. A list of words counts as `string`. */
type Fields<Value, Path extends string> = Value extends string
  ? `${Path}: string`
  : Value extends number
    ? `${Path}: number`
    : Value extends boolean
      ? `${Path}: boolean`
      : Value extends null
        ? `${Path}: null`
        : Value extends undefined
          ? `${Path} is optional`
          : Value extends readonly (infer Item)[]
            ? Fields<Item, `${Path}[]`>
            : { [Key in keyof Value & string]: Fields<Value[Key], `${Path}.${Key}`> }[keyof Value &
                string];

/** Each kind of proposal has fields of its own. */
type ParamFields<Params, Method extends Name> = Params extends { kind: infer Kind extends string }
  ? Fields<Params, `${Method}(${Kind})`>
  : Fields<Params, `${Method}()`>;

type OfLibrary = {
  [Method in Name]:
    ParamFields<Takes<Method>, Method> | Fields<ReturnType<NodeMethods[Method]>, Method>;
}[Name];
type OfNode = {
  [Method in Name]: ParamFields<ParamsOf<Method>, Method> | Fields<ResultOf<Method>, Method>;
}[Name];

/** Compiles only if there is no such text. Otherwise the error shows it. */
type None<Text extends never> = Text;

/** @typeTest */
export type MissingInLibrary = None<Exclude<OfNode, OfLibrary>>;
/** @typeTest */
export type MissingInNode = None<Exclude<OfLibrary, OfNode>>;

/** The type without `readonly`: answers are copies, and methods change no parameters. */
type Mutable<Value> = [Json] extends [Value]
  ? Value
  : Value extends string | number | boolean | null | undefined
    ? Value
    : { -readonly [Name in keyof Value]: Mutable<Value[Name]> };
/** Where the library names words or ids, the methods must take and answer these. */
type UnfitMethods = {
  [Method in Name]: [Mutable<Takes<Method>>, Mutable<ResultOf<Method>>] extends [
    ParamsOf<Method>,
    ReturnType<NodeMethods[Method]>,
  ]
    ? never
    : Method;
}[Name];
/** @typeTest */
export type Unfit = None<UnfitMethods>;

type StatusOf<Method extends Name> = Extract<
  Awaited<ReturnType<(typeof methods)[Method]['run']>>,
  { readonly ok: false }
>['status'];
/** @typeTest */
export type Uncoded = None<
  { [Method in Name]: [StatusOf<Method>] extends [NodeErrorCode] ? never : Method }[Name]
>;

/** The methods that serve only the commands. A new method needs a place here, or in the library. */
type ForCommands =
  | `${'contract' | 'home' | 'node' | 'snapshot' | 'ledger.pay' | 'ledger.quarantine'}.${string}`
  | `council.${'export' | 'reopen'}`
  | `gossip.${'digest' | 'heads' | 'invitations'}`
  | `ledger.${'conflicts' | 'export' | 'freeze' | 'head' | 'import' | 'journal' | 'verify'}`
  | `ledger.${'merge.report' | 'refund.preview'}`
  | `network.${'compare' | 'fault' | 'stats'}`;
/** @typeTest */
export type Unplaced = None<Exclude<MethodName, Name | ForCommands>>;

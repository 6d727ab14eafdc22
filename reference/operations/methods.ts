/**
 * The table of all methods that can be called on a node. The control server of a running node uses it, and so does the
 * command line on a node that is not running. Parameters are checked here, once.
 *
 * The command line gets the types of each method's parameters and result from `ParamsOf` and `ResultOf`, without
 * loading this module for them.
 */
import type * as z from 'zod';
import type { Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { agreementMethods } from './agreements/methods.ts';
import { booksMethods } from './books/methods.ts';
import { comparisonMethods } from './comparison/method.ts';
import { councilMethods } from './council/methods.ts';
import { currencyMethods } from './currencies/methods.ts';
import { disputeMethods } from './disputes/methods.ts';
import { homeMethods } from './home/methods.ts';
import { networkMethods } from './network/methods.ts';
import { paymentMethods } from './payments/methods.ts';
import { quarantineMethods } from './quarantine/methods.ts';
import type { MethodAnswer, Method } from './shared/method.ts';
import { snapshotMethods } from './snapshot/methods.ts';
import { telemetryMethods } from './telemetry/methods.ts';
import { topicMethods } from './topics/methods.ts';
import { trustMethods } from './trust/methods.ts';

/** Every method by its name on the wire. */
export const methods = {
  ...networkMethods,
  ...comparisonMethods,
  ...topicMethods,
  ...paymentMethods,
  ...booksMethods,
  ...currencyMethods,
  ...trustMethods,
  ...quarantineMethods,
  ...disputeMethods,
  ...councilMethods,
  ...snapshotMethods,
  ...homeMethods,
  ...telemetryMethods,
  ...agreementMethods,
};

type Methods = typeof methods;
export type MethodName = keyof Methods;

/** The parameters of a method, or any JSON for a name that is not in the table. */
export type ParamsOf<Name extends string> = Name extends MethodName
  ? z.input<Methods[Name]['params']>
  : Json;

/** The result of a method, or any JSON for a name that is not in the table. */
export type ResultOf<Name extends string> = Name extends MethodName
  ? Extract<Awaited<ReturnType<Methods[Name]['run']>>, { readonly ok: true }>['value']
  : Json;

/** Whether the table has a method of this name. */
export const isMethod = (name: string): name is MethodName => Object.hasOwn(methods, name);

/**
 * Checks and copies the parameters of a method now, for a call that runs later. The call refuses `method_unknown` and
 * `params_invalid`.
 */
export const prepareMethod = <Name extends string>(
  name: Name,
  params: unknown,
): ((node: Node) => Promise<MethodAnswer<ResultOf<Name>>>) => {
  if (!isMethod(name))
    return async () => refused('method_unknown', `no method ${name.slice(0, 64)}`);
  const found: Method = methods[name];
  const checked = found.params.safeParse(params ?? {});
  return async (node) => {
    if (!checked.success) {
      const issue = checked.error.issues[0];
      return refused('params_invalid', `${issue?.path.join('.') || 'params'}: ${issue?.message}`);
    }
    // The table's type has the result of each method, but a look-up by a variable name loses that type.
    const answer = (await found.run(node, checked.data)) as MethodAnswer<ResultOf<Name>>;
    const { loss } = node.home();
    return answer.ok && loss ? { ...answer, loss } : answer;
  };
};

/** Runs a method by name with unchecked parameters. Refuses `method_unknown` and `params_invalid`. */
export const runMethod = async <Name extends string>(
  node: Node,
  name: Name,
  params: unknown,
): Promise<MethodAnswer<ResultOf<Name>>> => prepareMethod(name, params)(node);

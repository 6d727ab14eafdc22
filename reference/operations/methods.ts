/**
 * What may be asked of a node: one table, used by the control server of a running node and by the
 * command line on a node that is not running. Parameters are checked here, once.
 *
 * The types of the table reach the command line, which knows what each method takes and answers
 * (`ParamsOf`, `ResultOf`) and loads nothing of this for it.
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
import { currentName } from './shared/old-names.ts';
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

/** What a method takes; any JSON under a name that is none of the table. */
export type ParamsOf<Name extends string> = Name extends MethodName
  ? z.input<Methods[Name]['params']>
  : Json;

/** What a method answers; some JSON under a name that is none of the table. */
export type ResultOf<Name extends string> = Name extends MethodName
  ? Extract<Awaited<ReturnType<Methods[Name]['run']>>, { readonly ok: true }>['value']
  : Json;

const isMethod = (name: string): name is MethodName => Object.hasOwn(methods, name);

/** What a method is called now, also by an old name; undefined for what is no method. */
export const methodNamed = (name: string): MethodName | undefined => {
  const current = currentName(name);
  return isMethod(current) ? current : undefined;
};

/**
 * Checks and copies the parameters of a method now, for a call that runs later. The call refuses `method_unknown` and
 * `params_invalid`.
 */
export const prepareMethod = <Name extends string>(
  name: Name,
  params: unknown,
): ((node: Node) => Promise<MethodAnswer<ResultOf<Name>>>) => {
  const known = methodNamed(name);
  if (!known) return async () => refused('method_unknown', `no method ${name.slice(0, 64)}`);
  const found: Method = methods[known];
  const checked = found.params.safeParse(params ?? {});
  return async (node) => {
    if (!checked.success) {
      const issue = checked.error.issues[0];
      return refused('params_invalid', `${issue?.path.join('.') || 'params'}: ${issue?.message}`);
    }
    // The table's type says what each name answers; a look-up by name forgets it.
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

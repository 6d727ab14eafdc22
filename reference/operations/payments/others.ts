/**
 * Extends the answer of a method to further currencies. A request without a currency is about the first one, and the
 * answer names the others, so that nobody assumes that it covers all of them.
 */
import type { Node } from '#contracts/node.ts';
import { accepted } from '#contracts/outcome.ts';
import type { MethodAnswer } from '../shared/method.ts';
import type { Unit } from '../shared/units.ts';

/** The other currencies that this node follows; none if one was asked for. */
export const othersThan = (node: Node, asked: string | undefined) =>
  asked === undefined ? node.network.genesis.currencies.slice(1) : [];

/** The answers in every currency, or in the one that was typed. */
export const askInEach = async <Value extends { readonly others: readonly Unit[] }>(
  ask: (currency: string | undefined) => Promise<MethodAnswer<Value>>,
  typed: string | undefined,
): Promise<MethodAnswer<readonly Value[]>> => {
  const first = await ask(typed);
  if (!first.ok) return first;
  const answers = [first.value];
  for (const { currency } of first.value.others) {
    const next = await ask(currency);
    if (!next.ok) return next;
    answers.push(next.value);
  }
  return accepted(answers);
};

/** An answer in which each other currency has its own answer, too. */
export const withOthers = async <Value extends { readonly others: readonly Unit[] }>(
  first: MethodAnswer<Value>,
  ask: (currency: string) => Promise<MethodAnswer<Value>>,
): Promise<MethodAnswer<Value>> => {
  if (!first.ok) return first;
  const others: Unit[] = [];
  for (const unit of first.value.others) {
    const next = await ask(unit.currency);
    if (!next.ok) return next;
    const { others: _, ...answer } = next.value;
    others.push({ ...unit, ...answer });
  }
  return accepted({ ...first.value, others });
};

/** Follows the third hint of each question word for word. */
import type { Explain, Trace } from '#given/lab-05-mini-ledger';

// For each entry: compute the balance of its author from its accepted ancestors. Take off the hours that it pays.
// Below -10 it is refused. For the balances at the end, take all accepted entries.
export const trace: Trace = (payments) => {
  const accepted: number[] = [];
  const ancestorsOf = (number: number): number[] =>
    payments[number - 1]!.links.flatMap((parent) => [parent, ...ancestorsOf(parent)]);
  const balanceOf = (name: string, numbers: readonly number[]): number =>
    numbers
      .map((number) => payments[number - 1]!)
      .reduce(
        (sum, { author, to, hours }) =>
          sum + (to === name ? hours : 0) - (author === name ? hours : 0),
        0,
      );
  for (const [index, { author, hours }] of payments.entries()) {
    const ancestors = accepted.filter((number) => ancestorsOf(index + 1).includes(number));
    if (balanceOf(author, ancestors) - hours >= -10) accepted.push(index + 1);
  }
  const balances = ['ann', 'ben', 'cleo'].map((name) => [name, balanceOf(name, accepted)] as const);
  return { accepted, balances: Object.fromEntries(balances) };
};

// Three entries: the author pays 10 hours; somebody else pays the author 10 hours; the author makes the payment of
// the question. In the second order, the last two change places.
export const explain: Explain = ({ author, to, hours }) => ({
  entries: [`${author} pays ${to} 10`, `${to} pays ${author} 10`, `${author} pays ${to} ${hours}`],
  first: [1, 2, 3],
  second: [1, 3, 2],
});

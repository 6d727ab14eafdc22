/** Answers: two questions about forks, computed. By hand they are a few additions and a few steps. */
import type { Explain, Payment, Trace } from '#given/lab-09-merge-quarantine';

/** Of two conflicting entries, the first letter counts. Nothing that mallory signed after them does. */
const countingIn = (payments: readonly Payment[]): readonly Payment[] => {
  const rivals = payments
    .filter(({ previous }) => previous !== null)
    .filter((one) => payments.some((two) => one !== two && one.previous === two.previous))
    .map(({ id }) => id)
    .sort();
  return payments.filter(
    ({ id, previous }) => !rivals.slice(1).includes(id) && !rivals.includes(previous ?? ''),
  );
};

const balancesOf = (payments: readonly Payment[]) => {
  const balances: { [name: string]: number } = { mallory: 0, ben: 0, cleo: 0 };
  for (const { author, to, hours } of countingIn(payments)) {
    balances[author]! -= hours;
    balances[to]! += hours;
  }
  return balances;
};

export const trace: Trace = (payments) => ({
  onBen: balancesOf(payments.filter(({ on }) => on.includes('ben'))),
  onCleo: balancesOf(payments.filter(({ on }) => on.includes('cleo'))),
  together: balancesOf(payments),
});

export const explain: Explain = ({ node, entry, second, apart }) => {
  const third = ['ann', 'ben', 'cleo'].find((each) => each !== node && each !== second);
  const rival = entry === 'a' ? 'b' : 'a';
  // If the two cannot meet, the third node carries the entries between them.
  const meetings =
    apart === second
      ? [`meet ${second} ${third}`, `meet ${third} ${node}`, `meet ${second} ${third}`]
      : [`meet ${second} ${node}`, `meet ${second} ${third}`];
  return [`give ${entry} ${node}`, `give ${rival} ${second}`, ...meetings];
};

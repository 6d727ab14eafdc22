/** Follows the third hints word for word. */
import type { Explain, Payment, Trace } from '#given/lab-09-merge-quarantine';

const balancesOf = (payments: readonly Payment[]) => {
  const balances: { [name: string]: number } = { mallory: 0, ben: 0, cleo: 0 };
  for (const { author, to, hours } of payments) {
    balances[author]! -= hours;
    balances[to]! += hours;
  }
  return balances;
};

export const trace: Trace = (payments) => {
  const conflicts = ({ id, author, previous }: Payment): boolean =>
    payments.some(
      (other) => other.id !== id && other.author === author && other.previous === previous,
    );
  // After they have met: of the two conflicting entries, take the one whose letter is first in the alphabet. Leave
  // out the other one, and what mallory signed after either of them. Everything else counts.
  const [taken, other] = payments
    .filter(conflicts)
    .map(({ id }) => id)
    .toSorted();
  const counting = payments.filter(
    ({ id, previous }) => id !== other && previous !== taken && previous !== other,
  );
  return {
    onBen: balancesOf(payments.filter(({ on }) => on.includes('ben'))),
    onCleo: balancesOf(payments.filter(({ on }) => on.includes('cleo'))),
    together: balancesOf(counting),
  };
};

export const explain: Explain = ({ node, entry, second, apart }) => {
  const third = ['ann', 'ben', 'cleo'].find((name) => name !== node && name !== second);
  // Two steps give each conflicting entry to one node. The third node first meets the node that it must agree with.
  // Then nodes meet that are allowed to, until each has both entries; two nodes may meet twice.
  return [
    `give ${entry} ${node}`,
    `give ${entry === 'a' ? 'b' : 'a'} ${second}`,
    `meet ${third} ${second}`,
    `meet ${node} ${apart === second ? third : second}`,
    `meet ${third} ${second}`,
  ];
};

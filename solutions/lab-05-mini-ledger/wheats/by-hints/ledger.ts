/** Follows the third hint of each check word for word. */
import type { CreateLedger, Decision, Entry, Objection, Verdict } from '#given/lab-05-mini-ledger';

// Make an empty map. For each line of each entry, take the balance so far or 0n, add the debit or take off the
// credit, and put it back. Stay with bigint.
export const balancesOf = (entries: readonly Entry[]): ReadonlyMap<string, bigint> => {
  const balances = new Map<string, bigint>();
  for (const { lines } of entries) {
    for (const { account, debit, credit } of lines) {
      const soFar = balances.get(account) ?? 0n;
      balances.set(account, debit === undefined ? soFar - credit! : soFar + debit);
    }
  }
  return balances;
};

export const objection = (entry: Entry): Objection | undefined => {
  // Go through the lines. Add each debit to a sum, and take each credit off it. If the sum is not 0, return
  // 'unbalanced'.
  let sum = 0n;
  for (const { debit = 0n, credit = 0n } of entry.lines) sum += debit - credit;
  if (sum !== 0n) return 'unbalanced';
  // Compute debits minus credits for each account of the entry. If this is below 0 for somebody who is not the
  // author, return 'unauthorised'. balancesOf([entry]) gives these numbers.
  for (const [account, change] of balancesOf([entry])) {
    if (change < 0n && account !== entry.author) return 'unauthorised';
  }
  return undefined;
};

export const create: CreateLedger = (limitOf, past) => {
  const decided = new Set<string>();
  const waiting: Entry[] = [];
  const accepted: Entry[] = [];

  // verdictOf: return the objection, if there is one. Else add to past.balance(entry.links, entry.author) what the
  // entry itself does to its author. If the result is below -limitOf(entry), it is over the limit. add: take this
  // verdict, call past.keep with whether the entry was accepted, and return id and verdict.
  const verdictOf = (entry: Entry): Verdict => {
    const found = objection(entry);
    if (found) return found;
    const own = balancesOf([entry]).get(entry.author) ?? 0n;
    return past.balance(entry.links, entry.author) + own < -limitOf(entry)
      ? 'over_limit'
      : 'accepted';
  };
  const decide = (entry: Entry): Decision => {
    const verdict = verdictOf(entry);
    past.keep(entry, verdict === 'accepted');
    if (verdict === 'accepted') accepted.push(entry);
    decided.add(entry.id);
    return { id: entry.id, verdict };
  };

  return {
    verdictOf,
    // Keep a list of accepted entries, and return balancesOf of this list. In add, ignore an entry that has a
    // verdict or waits already.
    balances: () => balancesOf(accepted),
    add(entry) {
      if (decided.has(entry.id) || waiting.some(({ id }) => id === entry.id)) return [];
      // Remember which ids have a verdict. Put each new entry into a list of waiting ones. Then, as long as one of
      // them has only parents with verdicts, take it out and decide it. Return all that was decided.
      waiting.push(entry);
      const decisions: Decision[] = [];
      for (;;) {
        const index = waiting.findIndex(({ links }) => links.every((id) => decided.has(id)));
        if (index === -1) return decisions;
        decisions.push(decide(waiting.splice(index, 1)[0]!));
      }
    },
  };
};

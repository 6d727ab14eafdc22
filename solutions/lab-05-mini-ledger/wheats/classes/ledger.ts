/** A ledger written as classes. Each waiting entry counts what it lacks, and balances are kept up to date. */
import type {
  CreateLedger,
  Decision,
  Entry,
  Ledger,
  Objection,
  Past,
  Verdict,
} from '#given/lab-05-mini-ledger';

const changeOf = ({ lines }: Entry, account: string): bigint => {
  let change = 0n;
  for (const line of lines) {
    if (line.account !== account) continue;
    if (line.debit !== undefined) change += line.debit;
    if (line.credit !== undefined) change -= line.credit;
  }
  return change;
};

class Balances extends Map<string, bigint> {
  enter(entry: Entry): this {
    for (const account of new Set(entry.lines.map((line) => line.account))) {
      this.set(account, (this.get(account) ?? 0n) + changeOf(entry, account));
    }
    return this;
  }
}

export const balancesOf = (entries: readonly Entry[]): ReadonlyMap<string, bigint> => {
  const balances = new Balances();
  for (const entry of entries) balances.enter(entry);
  return balances;
};

export const objection = (entry: Entry): Objection | undefined => {
  let [debits, credits] = [0n, 0n];
  for (const { debit, credit } of entry.lines) {
    debits += debit ?? 0n;
    credits += credit ?? 0n;
  }
  if (debits !== credits) return 'unbalanced';
  for (const { account } of entry.lines) {
    if (account !== entry.author && changeOf(entry, account) < 0n) return 'unauthorised';
  }
  return undefined;
};

class OwnLedger implements Ledger {
  readonly #limitOf: (entry: Entry) => bigint;
  readonly #past: Past;
  readonly #balances = new Balances();
  readonly #verdicts = new Map<string, Verdict>();
  /** Entries that came too early, with the number of parents that have no verdict. */
  readonly #lacking = new Map<string, { readonly entry: Entry; count: number }>();
  /** Ids of entries that wait for an id. */
  readonly #followers = new Map<string, string[]>();

  constructor(limitOf: (entry: Entry) => bigint, past: Past) {
    this.#limitOf = limitOf;
    this.#past = past;
  }

  verdictOf(entry: Entry): Verdict {
    const objected = objection(entry);
    if (objected) return objected;
    const { links, author } = entry;
    const debt = -(this.#past.balance(links, author) + changeOf(entry, author));
    return debt > this.#limitOf(entry) ? 'over_limit' : 'accepted';
  }

  add(entry: Entry): readonly Decision[] {
    const { id, links } = entry;
    if (this.#verdicts.has(id) || this.#lacking.has(id)) return [];
    const missing = new Set(links.filter((link) => !this.#verdicts.has(link)));
    if (missing.size === 0) return this.#decide(entry);
    this.#lacking.set(id, { entry, count: missing.size });
    for (const link of missing) {
      this.#followers.set(link, [...(this.#followers.get(link) ?? []), id]);
    }
    return [];
  }

  balances(): ReadonlyMap<string, bigint> {
    return this.#balances;
  }

  #decide(entry: Entry): readonly Decision[] {
    const { id } = entry;
    const verdict = this.verdictOf(entry);
    this.#verdicts.set(id, verdict);
    this.#past.keep(entry, verdict === 'accepted');
    if (verdict === 'accepted') this.#balances.enter(entry);
    const released = (this.#followers.get(id) ?? []).flatMap((follower) => {
      const waiter = this.#lacking.get(follower)!;
      waiter.count -= 1;
      if (waiter.count > 0) return [];
      this.#lacking.delete(follower);
      return this.#decide(waiter.entry);
    });
    return [{ id, verdict }, ...released];
  }
}

export const create: CreateLedger = (limitOf, past) => new OwnLedger(limitOf, past);

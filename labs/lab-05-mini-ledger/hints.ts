/**
 * The hints of lab 05 (mini-ledger). Each check has three: how to think about the task, the idea, and the steps, but
 * never the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '05.1': [
    'ann signs that ben worked 5 hours for ann. Does ann or ben owe something after it?',
    'A debit raises the balance of its account, a credit lowers it. An account can be in many entries.',
    'Make an empty map. For each line of each entry, take the balance so far or 0n, add the debit or take off the credit, and put it back. Stay with bigint.',
  ],
  '05.2': [
    'Hours move from one account to another. How can you see in the lines that some appeared or disappeared?',
    'Add up one side, then the other side. An entry can have any number of lines.',
    "Go through the lines. Add each debit to a sum, and take each credit off it. If the sum is not 0, return 'unbalanced'.",
  ],
  '05.3': [
    'An entry can name an account on both sides. When does this account lose hours?',
    'One line is not enough to see who loses. Look at what all lines together do to each account.',
    "Compute debits minus credits for each account of the entry. If this is below 0 for somebody who is not the author, return 'unauthorised'. balancesOf([entry]) gives these numbers.",
  ],
  '05.4': [
    'An entry of ann has a parent by ben, and that has a parent by cleo. Which of the two are in its causal history?',
    'Follow the parents until there are no new ones. Two paths can lead to one ancestor.',
    'keep: store the entry under its id. balance: begin with a Set of the given ids. For each id in the set, add the parents of this entry to the set. A loop over a Set also visits what is added to it meanwhile. Then add up the lines of the account in these entries, from 0n.',
  ],
  '05.5': [
    'ben signs a payment that is refused, and it is the parent of an entry of cleo. Which ancestors does her entry have?',
    'A refused entry is still a signed entry with parents. Only its lines do not count.',
    'Keep each entry together with counts. When you follow the parents, go through all entries. When you add up, leave out those that do not count.',
  ],
  '05.6': [
    'Two nodes have different entries when ann#2 comes. What do both have for certain?',
    'The causal history of ann#2. past.balance gives the balance of ann from exactly these entries.',
    'verdictOf: return the objection, if there is one. Else add to past.balance(entry.links, entry.author) what the entry itself does to its author. If the result is below -limitOf(entry), it is over the limit. add: take this verdict, call past.keep with whether the entry was accepted, and return id and verdict.',
  ],
  '05.7': [
    'An entry comes before one of its parents. What can you say of it now, and what must you remember?',
    'One arrival can end the waiting of several entries, and each of these can end the waiting of others.',
    'Remember which ids have a verdict. Put each new entry into a list of waiting ones. Then, as long as one of them has only parents with verdicts, take it out and decide it. Return all that was decided.',
  ],
  '05.8': [
    'Which entries are in the balances of a ledger? Which are not?',
    'Accepted entries are in them, once each. Waiting ones, refused ones and copies are not. Sums stay exact if no amount becomes a number.',
    'Keep a list of accepted entries, and return balancesOf of this list. In add, ignore an entry that has a verdict or waits already.',
  ],
  '05.9': [
    'Take the entries one by one. For each, write down its causal history.',
    'Follow the parents of an entry, and the parents of those. Only accepted entries change a balance.',
    'For each entry: compute the balance of its author from its accepted ancestors. Take off the hours that it pays. Below -10 it is refused. For the balances at the end, take all accepted entries.',
  ],
  '05.10': [
    'The author in the question must be near the limit. What could arrive on one node before the last payment, and on the other after it?',
    'Somebody pays the author. On the node where this comes first, the author has enough.',
    'Three entries: the author pays 10 hours; somebody else pays the author 10 hours; the author makes the payment of the question. In the second order, the last two change places.',
  ],
};

/** The hints for a failure whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'sides-differ': [
    'Sum debits minus credits over all lines. Every result but 0n is unbalanced, above zero as well as below.',
  ],
  'objects-to-equal-sides': [
    'An entry can have any number of lines, in any order. Compare only the two totals, and remember that 0n !== 0.',
  ],
  'objects-to-a-fair-entry': [
    'Judge accounts, and not lines: balancesOf([entry]) gives the net change of each. Object only to a change below 0n of somebody who is not the author.',
  ],
  'theft-accepted': [
    "Look at the net change of every account but the author's. One change below 0n makes the entry unauthorised, also if the author pays too.",
  ],
  'second-fault-first': [
    'Finish the test of the two totals, and return its result, before you look at who loses hours.',
  ],
  'debit-and-credit-reversed': [
    'A bank statement uses these words the other way round. Here, add a debit and subtract a credit. Check the same sign in objection.',
  ],
  'rounds-large-amounts': [
    'Look for Number(...) on the way of an amount: converting back does not restore the lost digits. Add and compare as bigint, from 0n.',
  ],
  'misses-an-entry': [
    'Draw the path from the given parents to the missing entry. At which entry does your code stop following it?',
    'The history includes all links of every entry that you reach, to any depth. This holds for a refused entry too: leave out its lines, but not its links.',
  ],
  'counts-twice': [
    'Two parents share an ancestor. What happens to its hours if you add up what each parent leads to?',
    'First collect the ids of all ancestors in one Set. Then add up the lines of each entry in it.',
  ],
  'counts-unseen': [
    'Another node may not have this entry yet, and must compute the same balance. Begin at `links`, and count only what you reach from there.',
  ],
  'refused-counts': [
    'Let `counts` decide whether the lines of an entry go into the sum. Follow its links in both cases.',
  ],
  'reads-ids': [
    'Use an id only whole, as a key or with ===. The author is in entry.author, and the order follows from entry.links.',
  ],
  'misses-a-line': [
    'An entry can have lines of many accounts, and several of one account. Go through all its lines, and not only those of its author.',
  ],
  'past-changes-later': [
    'Look for a Set, Map or array that an entry takes over from its parent and then changes. Copy it before you add to it.',
  ],
  'takes-links-out': [
    'pop, shift and splice change the list itself. Copy `links` before you use it as a list of open work.',
  ],
  'depends-on-an-earlier-call': [
    'Create the visited set and the sum anew in each call. If you cache results, the key needs both the parents and the account.',
  ],
  'accepts-too-much': [
    'The verdict depends on three numbers: the balance before, the change and the limit. Print yours. Which one differs?',
    'The balance comes from past.balance, because your ledger also has entries that the author never saw. Add all lines of the author in this entry. Refuse a result below -limitOf(entry), also if the limit is 0n.',
  ],
  'refuses-too-much': [
    "Only the author's balance matters: past.balance plus all debits and minus all credits of the author in this entry. Exactly -limitOf(entry) is still allowed.",
  ],
  'kept-with-the-wrong-word': [
    "The second argument of past.keep means that the entry moves hours. Derive it from the verdict: it is true only for 'accepted'.",
  ],
  'not-kept': [
    'Call past.keep directly after each verdict, whatever it is, and before you judge the next entry.',
  ],
  'forgets-the-lines': [
    'In verdictOf, any result of objection is the verdict. The limit matters only if there is none.',
  ],
  'no-verdict': [
    'Treat a refused entry as decided: it belongs in the list that add returns, and its children must not wait for it.',
  ],
  'asking-changes-the-ledger': [
    'Find what verdictOf writes: a set, a list, a balance, or a call of past.keep. Only add may do that.',
  ],
  'returns-no-list': [
    'Look at each way out of add, also the early ones for a copy or a waiting entry. Those return an empty array; the others return an id and a verdict for each decided entry.',
  ],
  'two-verdicts': [
    'Keep the rules in one function inside create. Use it as verdictOf, and call it from add before you change anything.',
  ],
  'waits-too-long': [
    'One verdict can free a waiting entry, and that one the next. Look through the waiting entries again until none is ready, and drop none without a verdict.',
  ],
  'decides-too-early': [
    'Before any verdict, also an objection, ask whether every id in links has a verdict. If not, the entry waits. A parent that has come but waits itself is not enough.',
  ],
  'decides-again': [
    'At the start of add, look the id up among both the decided and the waiting entries. For a copy, return an empty list.',
  ],
  'waiting-moves-hours': [
    "Let an entry into the balances at the place where it gets the verdict 'accepted', and not when it arrives.",
  ],
  'refused-moves-hours': [
    'Decided and accepted are two sets. Children wait for the first, and balances sums only the second.',
  ],
  'copy-counts-again': [
    'Add the hours of an entry at the one place where it gets its verdict. A copy must leave add before that.',
  ],
  'state-outside-create': [
    'Move the declaration of each variable that changes into the function that creates the ledger or the past. Resetting it there is not enough, because the first ledger still uses it.',
  ],
  'limit-of-another-entry': [
    'One call of add can decide several entries. Call limitOf with the one that you judge, and not with the argument of add.',
  ],
};

/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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
    'The asked author must be near the limit. What could arrive on one node before the last payment, and on the other after it?',
    'Somebody pays the author. On the node where this comes first, the author has enough.',
    'Three entries: the author pays 10 hours; somebody else pays the author 10 hours; the author makes the payment of the question. In the second order, the last two change places.',
  ],
};

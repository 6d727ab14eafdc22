/**
 * The hints of lab 09 (merge and quarantine). Each check has three: how to think about the task, the idea, and the
 * steps, but never the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '09.1': [
    'An honest author signs one entry after another. How does a list of entries look if somebody did not?',
    'families puts the entries together that one author signed after the same entry. How many are together in an honest chain?',
    'Take the families with more than one entry, and return the ids of each.',
  ],
  '09.2': [
    'ann gets two conflicting entries in one order, and ben in the other one. Which facts about them are the same for both?',
    'The ids are the same on both nodes, and so is the number of conflicting entries. The position in the list is not.',
    'Decide each fork by something in the entries themselves: by comparing their ids with <, or by the fact that there are several. Do not use the position in the list, and remember nothing from one call to the next.',
  ],
  '09.3': [
    'ben was paid with an entry that does not count any more, and has paid cleo since. Which author has equivocated?',
    'An entry can stop counting only because of a fork of its own author.',
    'For each entry, look at the chain of its own author only: the entry itself, and what previous leads to. parents play no part.',
  ],
  '09.4': [
    'mallory has signed two conflicting entries, and goes on after both. Which of the two chains would others build on?',
    'An entry is after a fork if previous leads to a conflicting entry, perhaps over several entries.',
    'Collect the ids of all conflicting entries. For each entry, follow previous back to the first entry. If a conflicting entry is on the way, the entry does not count. Choose among conflicting entries by these alone: what comes after them must not decide.',
  ],
  '09.5': [
    'One new entry can change which older entries count. What do you have to compare to see that?',
    'Ask standing twice: about what the node had, and about what it has with the batch. Each entry is once in the list.',
    'Split the batch into entries that the node had and new ones. The second answer of standing says which new ones count. Older entries that are in the first answer, and not in the second, are displaced.',
  ],
  '09.6': [
    'The inbox has room for 3 items, and a fourth comes. Which one has to go, and how do you know which one that is?',
    'A list that grows at one end knows the order by itself. The clock is not needed for that.',
    'Put each new item at the end of a list. If the list is longer than itemsMax, remove its first item. list returns a copy in the other direction.',
  ],
  '09.7': [
    'After a restart, all variables are new. What must the inbox still know about an item to let it leave on the right day?',
    'Keep the time at which each item came next to the item, and save both.',
    'save returns the items with their times, in their order. createInbox begins with this list, if there is one. add and list first remove all items that came ttlMs ago or earlier.',
  ],
  '09.8': [
    'Somebody writes the id of a true entry into a forgery. By what can you still tell the two apart?',
    'The key is the hash of the whole entry. Nobody can choose it.',
    'Compare items by key, never by id. Before you make room for an item, look whether one with this key is there and has not left yet.',
  ],
  '09.9': [
    'Do it in three parts: what the node of ben has, what the node of cleo has, and what both have together.',
    'Before they meet, no node has a fork, so all its entries count. After they have met, look first at the two conflicting entries.',
    'After they have met: of the two conflicting entries, take the one whose letter is first in the alphabet. Leave out the other one, and what mallory signed after either of them. Everything else counts.',
  ],
  '09.10': [
    'Which entry must come first to each of the three nodes?',
    'Give the node in the question its entry first, and another node the other entry. Nodes that meet get what they lack after what they have.',
    'Two steps give each conflicting entry to one node. The third node first meets the node that it must agree with. Then nodes meet that are allowed to, until each has both entries; two nodes may meet twice.',
  ],
};

const SPLIT: readonly string[] = ["Ask two questions of each entry of the batch, in this order. Is its id in `held`? Then it is a duplicate and nothing else. If not, does it count after the batch? Then it is accepted, and otherwise quarantined."];

/** Hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'fork-overlooked': [
    'Conflicting entries can lie anywhere in the list, and there can be more than two. Every result of `families` with more than one entry is a fork, also if previous is null.',
  ],
  'fork-invented': [
    'The first entries of all authors have the same previous: null. Group by author and previous together, as `families` does, and leave out groups of one.',
  ],
  'lost-without-a-fork': [
    'standing returns all entries that count, and not only the winners of forks. Begin with all entries, and take out those that lose by a fork.',
  ],
  'order-decides': [
    'Reverse the list in your mind. Where does your code take the first or last of something, or rely on what it has seen so far?',
    'Find all forks before you judge any entry. Choose among all entries of a fork by what they contain, such as the smallest id, and keep nothing between calls.',
  ],
  'confuses-ids': [
    'If your comparison ends in a tie, the order of the list decides. Compare the whole ids with <, or sort them without a comparator.',
  ],
  'returns-no-set': ['Collect the ids, and not the entries, and return them in a Set.'],
  'remembers-a-call': [
    'Create every Set and Map inside standing, and compute them from `entries` in each call.',
  ],
  'reads-ids': [
    'Do not take an id apart. The author is in `author`, and the position in a chain follows from `previous`.',
  ],
  'others-lose': [
    'Follow only `previous` when you ask whether a fork costs an entry. `parents` lead into the chains of other authors.',
  ],
  'earlier-entry-lost': [
    'Judge each entry, and not its author. It can lose only if it conflicts itself, or if `previous` leads from it to a conflicting entry.',
  ],
  'goes-on-after-a-fork': [
    'Follow `previous` all the way back, and not one step. Any conflicting entry on that way rules the entry out, also the one that won its fork.',
  ],
  'counts-again': [
    'Which later entry has changed the winner of this fork? Could somebody sign another one that changes it back?',
    'Choose by the conflicting entries alone, and not by what follows or references them. With the smallest id, for example, a loser can never win again.',
  ],
  'not-displaced': [
    'A new entry can make an old one lose. Compare standing of `held` with standing of old and new entries together: displaced is what only the first has.',
  ],
  'entry-twice': [
    'Before you join the two lists, leave out the entries of the batch whose id is in `held`. Compare ids, because a copy is another object.',
  ],
  'in-two-lists': SPLIT,
  'in-no-list': SPLIT,
  'wrong-list': SPLIT,
  'displaced-without-a-reason': [
    'An entry that had lost before is no news. Begin with standing(held), and not with `held`, and keep the ids that do not count after the batch.',
  ],
  'one-id-too-many': [
    'Build accepted, quarantined and duplicates in one pass over the batch, and not over all entries of the node.',
  ],
  'fuller-than-its-limit': [
    'After add has put the new item in, remove the oldest as long as there are more than itemsMax.',
  ],
  'wrong-item-left': [
    'Look at which end of your list add cuts, and when. The new item always stays, and the oldest leaves only if there are more than itemsMax.',
  ],
  'clock-decides': [
    'The position in your list shows the order of arrival. Use the time only for expiry, and never sort by it.',
  ],
  'other-order': [
    'Keep the items in the order of the calls of add, and let list return a reversed copy. reverse changes the array itself; toReversed does not.',
  ],
  'state-outside-create': [
    'Move the declaration of each variable that changes into createInbox. Resetting it there is not enough, because the first inbox still uses it.',
  ],
  'returns-no-list': [
'Return an array on every path. `[...items.values()]` makes one of an iterator.'],
  'item-changed': [
    'Keep your own data, such as the time, in an object around the item. list then returns the item untouched.',
  ],
  'stays-too-long': [
    'list must test each item, because after the clock was set back, a later one can expire first. An item has left when its age is exactly ttlMs.',
  ],
  'stays-too-long in save': [
    'Save the `now` of its add with each item, and use that time unchanged after a restart.',
  ],
  'lost-by-a-restart': [
    'Print `saved` in createInbox. It must have each item with its time, and the inbox must begin with them. A Map or a Set becomes {} in JSON.',
  ],
  'leaves-too-early': [
    'Store the `now` of its add with each item, and never adjust it. Compare it only with the `now` of the current call, also if the clock went back.',
  ],
  'restart-forgets-the-order': [
    'save and createInbox must agree on which end is the oldest. Save an array in the order in which you keep the items, which need not be that of list.',
  ],
  'save-changes-the-inbox': [
    'splice, reverse and sort change the array itself. Let save work on a copy.',
  ],
  'forgery-replaces': ['Where add looks for a copy, compare all of item.key, and not item.id.'],
  'same-claim-twice': [
    'Let add return early if an unexpired item has the same key. Compare the keys, because a copy is another object.',
  ],
  'kept-out-for-ever': [
    'In add, remove all expired items before you look for the key. If you keep the keys separately, each must leave with its item.',
  ],
  'copy-renews': [
    'If an unexpired item has this key, return from add without removing or storing it again.',
  ],
  'copy-pushes-out': [
    'Change the order in add: look for the key first, and make room only for a new item.',
  ],
};

/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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
    'The key is the hash of the whole record. Nobody can choose it.',
    'Compare items by key, never by id. Before you make room for an item, look whether one with this key is there and has not left yet.',
  ],
  '09.9': [
    'Do it in three parts: what the node of ben has, what the node of cleo has, and what both have together.',
    'Before they meet, no node has a fork, so all its entries count. After they have met, look first at the two conflicting entries.',
    'After they have met: of the two conflicting entries, take the one whose letter is first in the alphabet. Leave out the other one, and what mallory signed after either of them. Everything else counts.',
  ],
  '09.10': [
    'Which entry must come first to each of the three nodes?',
    'Give the asked node its entry first, and another node the other entry. Nodes that meet get what they lack after what they have.',
    'Two steps give each conflicting entry to one node. The third node first meets the node that it must agree with. Then nodes meet that are allowed to, until each has both entries; two nodes may meet twice.',
  ],
};

/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '08.1': [
    'Look at one author. You have 4 entries, and the peer has 7. Which numbers do you lack?',
    'A counter is the number of the last entry. An author that is not in a version vector has the counter 0.',
    "Go through the authors of the peer's vector. If its counter is higher than yours, the range goes from your counter + 1 to its counter.",
  ],
  '08.2': [
    'There are two questions: which sizes m do peers accept, and which number of hashes k is best for n ids in m bits?',
    'With too few hashes, a lookup has few chances to find a 0. With too many, almost all bits are 1. The rate is lowest when half of the bits are 1, which is at k = (m/n) * ln 2.',
    'Choose the bits for each id, multiply by count, and take the next power of two from 64 to 65 536. Then round 0.69 * bits / count, and keep the result within 1 to 16.',
  ],
  '08.3': [
    'Which bits of the filter belong to an id? Both functions must look at the same ones.',
    'places(filter, id) gives the positions of the bits. A byte has 8 bits, so position 9 is in byte 1.',
    'Position p is in byte p >> 3, and its value there is 1 << (p & 7). fill begins with bits / 8 new bytes, and sets this bit for each position of each id; has is true if all of them are set.',
  ],
  '08.4': [
    'An id is a false positive because other ids have set the bits at its positions. When does it get other positions?',
    'The positions of an id depend on the salt of the filter.',
    'Put the salt that fill gets into the filter, and compute all positions with this filter.',
  ],
  '08.5': [
    'The peer has put all its ids into the filter. What does it mean if an id is not there?',
    'If has says no, the peer lacks this entry. The log is in topological order already.',
    'Go through the log from the front, and keep each entry that the filter does not have. Do not sort.',
  ],
  '08.6': [
    'Look at the entry that is a false positive. Does the peer have its parents?',
    'A yes of a filter can be wrong, and a no is always right. A node that lacks an entry cannot have any of its descendants.',
    'Remember the ids that are missing. An entry is missing if the filter does not have it, or if one of its parents is missing.',
  ],
  '08.7': [
    'Add up the bytes from the front. Where must the answer end? What if the first entry is already too large?',
    'The answer is a beginning of the list. Nothing in the middle may be left out.',
    'Take entries from the front as long as the sum is not above the budget. The first entry always belongs to the answer.',
  ],
  '08.8': [
    'Two things cost something: the size of each filter, and the number of filters.',
    'Too many rounds come from false positives: use more bits for each id. If there are too many bytes, the filter is larger than it needs to be.',
    'Between 4 and 16 bits for each id are a good choice for every size of a log.',
  ],
  '08.9': [
    'First compare the counters, author by author. Only then look at the fingerprints.',
    'A node asks only for what it lacks. If the peer has less, the peer will ask.',
    'If a counter of the peer is higher: the range from your counter + 1 to its counter. If all counters are equal and the fingerprints differ: a filter. In all other cases: nothing.',
  ],
  '08.10': [
    'An entry is a false positive if other entries have set the bits at both of its positions.',
    'Choose the missing entry first. Then look for one entry that shares its first position, and one that shares its second position, in the column of the first salt.',
    'Check your choice in the column of the second salt: at least one position of the missing entry must be free there. If it is not, try other entries.',
  ],
};

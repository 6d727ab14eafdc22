/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '08.1': [
    'Look at one author. You have 4 entries, and the peer claims 7. Which numbers do you lack?',
    'A counter is the number of the last entry. An author that is not in a clock has the counter 0.',
    'Go through the authors of the claimed clock. If the claimed counter is higher than yours, the run goes from your counter + 1 to the claimed one.',
  ],
  '08.2': [
    'There are two questions: which sizes do peers accept, and how many places does an id need in a filter of this size?',
    'With too few places, one bit that is set by chance hides an id. With too many, all bits are set. A filter is best when half of its bits are set.',
    'Choose the bits for each id, and take the next power of two within the limits. Half of the bits are set with about 0.69 x bits / count hashes, rounded, from 1 to 16.',
  ],
  '08.3': [
    'Which bits of the filter belong to an id? Both functions must look at the same ones.',
    'places(filter, id) gives the numbers of the bits. A byte has 8 bits, so bit 9 is in byte 1.',
    'Bit p is in byte p >> 3, and its value there is 1 << (p & 7). fill sets this bit for each place of each id; has is true if all of them are set.',
  ],
  '08.4': [
    'An id that is hidden has bad luck with its places. When does it get other places?',
    'The places of an id depend on the salt of the filter.',
    'Put the salt that fill gets into the filter, and compute all places with this filter.',
  ],
  '08.5': [
    'The peer has put all its ids into the filter. What does it mean if an id is not there?',
    'If has says no, the peer lacks this entry. The log is in a good order already.',
    'Go through the log from the front, and keep each entry that the filter does not have. Do not sort.',
  ],
  '08.6': [
    'Look at the entry that is hidden. What does it name, and does the peer have that?',
    'A yes of a filter can be wrong, and a no is always right. A node that lacks an entry cannot have anything that names it.',
    'Remember the ids that are missing. An entry is missing if the filter does not have it, or if one of its links is missing.',
  ],
  '08.7': [
    'Add up the bytes from the front. Where must the answer end? What if the first entry is already too large?',
    'The answer is a beginning of the list. Nothing in the middle may be left out.',
    'Take entries from the front as long as the sum is not above the budget. The first entry always belongs to the answer.',
  ],
  '08.8': [
    'Two things cost something: the size of each filter, and the number of filters.',
    'If there are too many rounds, the filter hides too much: use more bits for each id. If there are too many bytes, the filter is larger than it needs to be.',
    'Between 4 and 16 bits for each id are a good choice for every size of a log.',
  ],
  '08.9': [
    'First compare the counters, author by author. Only then look at the fingerprints.',
    'A node asks only for what it lacks. If the peer has less, the peer will ask.',
    'If a counter of the peer is higher: the run from your counter + 1 to its counter. If all counters are equal and the fingerprints differ: a filter. In all other cases: nothing.',
  ],
  '08.10': [
    'An entry is hidden if both of its places are 1. Other entries have set these bits.',
    'Choose the entry that is missing first. Then look for one entry that shares its first place, and one that shares its second place, in the column of the first salt.',
    'Check your choice in the column of the second salt: at least one place of the missing entry must be free there. If it is not, begin with another entry.',
  ],
};

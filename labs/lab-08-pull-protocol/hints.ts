/**
 * The hints of lab 08 (pull protocol). Each check has three: how to think about the task, the idea, and the steps, but
 * never the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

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
    'The answer is a prefix of the list. Nothing in the middle may be left out.',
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

/** Hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'asks-for-what-it-has': [
    'Begin a range one after your own counter. For an author that you do not know, that counter is 0.',
  ],
  'asks-for-no-entry': [
    'Leave out an author if `from` would be above `to`. That happens for equal counters, and also if you are ahead.',
  ],
  'leaves-a-run-out': [
    'Go through the authors in the vector of the peer, and take 0 where yours has none. The range has everything after your counter, up to and including that of the peer.',
  ],
  'several-runs': [
    'What you lack of one author has no gaps. The two counters give both ends, so you need no loop over entries.',
  ],
  'asks-beyond-the-claim': [
    'Unlike the end of a slice, `to` belongs to the range: it is the counter of the peer. A range of one entry has `from` equal to `to`.',
  ],
  'no-power-of-two': [
    'Begin with 64 bits, and double them until you have as many as you want, or 65 536.',
  ],
  'no-size-of-a-filter': [
    'Clamp the bits to 64 at least and 65 536 at most, and compute the hashes from the clamped size.',
  ],
  'too-few-hashes': [
    'With few positions, another id matches all of them too often. Compute k from the bits that you return, with Math.LN2, round it, and keep it within 1 to 16.',
  ],
  'too-many-hashes': [
    'Each hash sets more bits, and a nearly full filter matches every id. Compute k from count and the bits that you return, round it, and keep it within 1 to 16.',
  ],
  'no-number-of-hashes': [
    'Try your formula with the counts 0, 1 and 1 000 000. As the last step, round k and clamp it to 1 to 16.',
  ],
  'other-length': ['The length of a Uint8Array counts bytes. Allocate bits / 8 of them.'],
  'place-not-set': [
    'Position p is in byte p >> 3, counted from the lowest bit, in fill and in has. Set it with |=, because = erases other bits and + carries over. Do so for every position of every id.',
  ],
  'denies-an-id': [
    'Check how has reads a bit. A byte masked with 1 << (p & 7) gives 0 or that power of two, so compare it with 0, and not with 1.',
  ],
  'believes-too-much': [
    'Other ids can have set some of these bits. One bit that is 0 proves that the id is absent, so return true only after you have seen all positions.',
  ],
  'remembers-a-call': [
    'Each filter has its own salt and its own ids, so nothing from the last call holds for it. Create every set or cache inside the function.',
  ],
  'salt-changes-nothing': [
    'The positions must change from one filter to the next. Give `places` the argument `salt` of fill, and return the same salt in the filter.',
  ],
  'another-salt': [
    'Use the argument `salt` whole and unchanged, both for `places` and in the filter that you return.',
  ],
  'too-many-rounds': [
    'Print bits / count in shape. Below about 4 bits for each id, many missing entries look present in every round. Let the size grow with count.',
  ],
  'dearer-than-a-list': [
    'Print bits / count in shape. Beyond about 16 bits for each id, a larger filter saves hardly a round. Let a small log have a small filter.',
  ],
  'sends-what-the-peer-has': [
    'The filter holds what the peer has. Send an entry only if has is false for it or for one of its ancestors.',
  ],
  'effect-before-cause': [
    'The log has parents first already. Keep its order in your answer: go through it from the front, and do not sort.',
  ],
  'leaves-an-entry-out': [
    'If has is false for an entry, no other condition may keep it out of the answer. Try your code on an entry without parents.',
  ],
  'sends-twice': [
    'An entry can have several reasons to be sent. Decide once for each entry of the log, and add it outside the loop over its parents.',
  ],
  'sends-something-else': [
    'Return the entries of the log themselves, and not their ids or objects with some of their fields.',
  ],
  'leaves-a-hole': [
    'The filter has this entry, but that is a false positive. What do you know of its parents, even if they are false positives too?',
    'Keep a Set of the ids that you send, as you go through the log. Send an entry also if any of its links is in that Set, and add its own id too.',
  ],
  'looks-again-and-again': [
    'The log has parents first, so one pass from the front is enough. Keep the missing ids in a Set, and look up only the direct parents there.',
  ],
  'above-the-budget': [
    'Compare the sum with bytesMax as it would be with the next entry, before you take that entry.',
  ],
  'sends-nothing': [
    'Apply the budget only from the second entry on. The bytes of the first still count towards the sum.',
  ],
  'leaves-a-gap': [
    'A later entry may be a child of the one that you skip, and the peer could not store it. End the loop there, and do not look for a smaller one.',
  ],
  'ends-too-early': [
    'A sum of exactly bytesMax still fits. Check your comparison, and that each entry counts once.',
  ],
};

/**
 * The hints of lab 13 (hierarchical swarm). Each check has three: how to think about the task, the idea, and the steps.
 * No hint gives the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '13.1': [
    'Five members in groups of two: how many groups are needed, and who is in the last one?',
    'Agents of one site stand together in the list. A group is a piece of the list, and the last piece may be shorter.',
    'The first group begins at index 0, and each next one `size` later. Go on while there are members left; slice can go beyond the end.',
  ],
  '13.2': [
    'Which member would you choose if nobody may foresee your choice, and all agents must choose the same one?',
    'rank gives each agent a number that depends on the seed. Let the numbers decide.',
    'Sort a copy of the group by rank, and take the first `count` members.',
  ],
  '13.3': [
    'Draw 12 agents in groups of 4 on paper, with one super-peer each. Which agents are in the second row?',
    'The members of a level are all super-peers of the level below. They can be put into groups like other members.',
    'Begin with all agents in groups. While the last level has more than one group and there are fewer than three levels, collect the super-peers of its groups, and make the next level of them.',
  ],
  '13.4': [
    'Follow an update from one group to another. Through which agent does it leave the first one?',
    'Two groups of the highest level have no member in common, so nothing can go from one to the other.',
    'One group at the top connects all groups below it. Make the third level one group, however large it is.',
  ],
  '13.5': [
    'How likely is it that one super-peer has crashed? And that all of them have?',
    'With 1 super-peer, one group in 10 is cut off. With 2, it is one in 100.',
    'The chance is 0.1 to the power of the number of super-peers. With three levels it counts twice: the group can be cut off, or the one above it. Together it must be below 1 in 2 000.',
  ],
  '13.6': [
    'Which contacts leave a site: those in the lowest level, or those above it?',
    'A group that lies inside one site makes no cross-site contact. Groups of 80 do not all lie inside one.',
    'Make each group exactly one site, and choose the fewest super-peers with which 13.5 passes. The rows of the check show what other numbers cost.',
  ],
  '13.7': [
    'How often does your code read or move each member, and does that depend on the number of groups?',
    'If each group searches, moves or copies a whole list, 100 times as many agents cost 10 000 times as much.',
    'Go through the list once: the index of a member already says in which group it is. Take each group with slice, not splice or shift, and add it to the result with push.',
  ],
  '13.8': [
    'Mark the crashed agents first. Which groups have a super-peer left?',
    'A group whose super-peers have all crashed is cut off: nothing comes in, and nothing goes out.',
    'For each update, ask where it begins. If that group is cut off, the update misses all others. If not, it misses only the groups that are cut off.',
  ],
};

const BY_RANK: readonly string[] = ["Only `rank` depends on the seed, and each member is equally likely to have the lowest rank. Order the members by comparing their whole ranks with each other, so that neither position nor number matters."];

/** The hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'in-no-group': [
    'Check both ends: the last group can be smaller than `size`, and agent 0 is a member although 0 is falsy.',
  ],
  'in-two-groups': [
    'Each group must begin where the one before it ends, and slice leaves out its end index. Super-peers connect the groups later.',
  ],
  'stranger-in-a-group': [
    'Put the values of `members` into the groups, and not their indexes. A for...in loop gives indexes.',
  ],
  'group-too-large': [
    '`size` counts the members of one group, and not the groups. Begin a new group after that many members.',
  ],
  'too-many-groups': [
    'Fill each group before you begin the next, and begin one only if a member is left. Look for an empty group at the end.',
  ],
  'known-before-the-seed': BY_RANK,
  'unequal-chances': BY_RANK,
  'wrong-number-of-ambassadors': [
    'A separate draw for each member gives the right number only on average. Order the members by rank, and take `count` of them, or all if there are fewer.',
  ],
  'ambassador-twice': [
    'Draw without replacement: take the beginning of one list that is ordered by rank. A group with fewer than `count` members has fewer super-peers.',
  ],
  'changes-the-group': [
    'sort and splice change the array itself. Use toSorted, or work on a copy.',
  ],
  'ambassador-of-another-group': [
    'Check whether you return ranks or indexes. Sort the agents themselves, and call rank only to compare them.',
  ],
  'not-determined-by-the-seed': [
    'Remove each counter or cache that outlives the call. `rank` is the only source of chance that all agents share.',
  ],
  'part-is-never-chosen': [
    'Rank all members of the group before you cut the list, however long it is.',
  ],
  'work-grows-too-fast': [
    'filter, splice, shift, unshift and a copy of the rest each touch a whole list. Move an index through the members, copy only those of one group, and add that group with push.',
  ],
  'missing-in-the-lowest-level': [
    'Make the lowest level from all numbers 0 to agents - 1, and leave it unchanged when you build the next one.',
  ],
  'too-many-in-the-lowest-level': [
    '`agents` is a count. The lowest level has each number from 0 to agents - 1 once.',
  ],
  'lowest-group-too-large': [
    'Take the size from the argument `design` of levels, and not from a constant or from your function of that name.',
  ],
  'too-many-levels': [
    'design.size limits only the lowest level. If you reach a third level, put all its members into one group, and stop.',
  ],
  'not-the-ambassadors': [
    'Build each level from the one directly below it. Call `ambassadors` for each group there, with `design.ambassadors` as the count, and group only these super-peers.',
  ],
  'levels-ignore-the-seed': [
    'Call `ambassadors` with `rank` for every group that has a level above it: also in a higher level, and also if the group is not full.',
  ],
  'never-hears-it': [
    'Draw your levels, and follow the update upwards from its group. Where could it cross to the group that it misses?',
    'Every group needs super-peers one level up, until a level is a single group. If you reach a third level, make it one group, however large.',
  ],
  'spreads-too-slowly': ['A chain or a ring of groups passes the update on one group at a time. With one group at the top, each way has at most five groups.'],
  'cut-off-by-silence': [
    'One super-peer crashes with a chance of 1 in 10. How likely is it that all k of a group crash?',
    'Each further super-peer divides the risk by 10, and with three levels an agent depends on two groups. Add super-peers until both risks together are below 1 in 2 000.',
  ],
  'groups-across-sites': [
    'Write down where your first three groups begin and end. Sites begin at 0, 100 and 200: choose a size with which no group crosses such a border.',
  ],
  'too-many-ambassadors': [
    'The larger the share of super-peers in a group, the more contacts leave its site. Make a group as large as a site, and take the fewest super-peers with which 13.5 passes.',
  ],
  'groups-of-strangers': [
    'Do not deal the members out like cards. Cut the list into consecutive pieces.',
  ],
};

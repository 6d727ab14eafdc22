/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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

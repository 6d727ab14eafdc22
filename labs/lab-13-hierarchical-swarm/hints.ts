/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '13.1': [
    'Five members in groups of two: how many groups are needed, and who is in the last one?',
    'The list has neighbours together. A group is a piece of the list, and the last piece may be shorter.',
    'The first group begins at place 0, and the next one `size` places later. Go on while there are members left; slice can go beyond the end.',
  ],
  '13.2': [
    'Which member would you choose if nobody may foresee your choice, and all agents must come to the same one?',
    'rank gives each agent a number that depends on the seed. Let the numbers decide.',
    'Sort a copy of the group by rank, and take the first `count` members. Each member stays one, also if two have the same rank.',
  ],
  '13.3': [
    'Draw 12 agents in groups of 4 on paper, with one ambassador each. Which agents are in the second row?',
    'A level is made of the one below it: its members are all ambassadors together. They can be put into groups like other members.',
    'Begin with all agents in groups. As long as a level has more than one group, collect the ambassadors of its groups, and make groups of them. Agents stay in the levels below.',
  ],
  '13.4': [
    'Follow the news from one group to another. Through which agent does it leave the first one?',
    'Two groups of the highest level have nobody in common, so nothing can go from one to the other.',
    'The highest level must be one group. If three levels are not enough for that, the third level is one group, however large it is.',
  ],
  '13.5': [
    'How likely is it that one ambassador is silent? And that all of them are?',
    'With 1 ambassador, one group in 10 is cut off. With 2, it is one in 100.',
    'The chance is 0.1 to the power of the number of ambassadors. With three levels it counts twice: the group can be cut off, or the one above it. Together it must be below 1 in 2 000.',
  ],
  '13.6': [
    'Which contacts leave a site: those in the lowest level, or those above it?',
    'In a group that lies inside one site, no contact is far. Almost all contacts of ambassadors one level up are far.',
    'Choose groups that are not larger than a site, and so few ambassadors that 13.5 just passes. The rows of the failing check show what each number costs.',
  ],
  '13.7': [
    'How often does your code look at each member, and does that depend on the number of groups?',
    'If each group searches the whole list for its members, 100 times as many agents cost 10 000 times as much.',
    'Go through the list once. The place of a member already says in which group it is. Do not copy what is left of the list for each group.',
  ],
  '13.8': [
    'Mark the silent agents first. Which groups have an ambassador left?',
    'A group without an ambassador that speaks is an island: nothing comes in, and nothing goes out.',
    'For each message, ask where it begins. If it begins on an island, it stays there. If not, it reaches all groups that are no islands.',
  ],
};

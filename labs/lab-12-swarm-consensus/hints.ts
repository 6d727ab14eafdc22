/**
 * The hints of lab 12 (swarm consensus). Each check has three: how to think about the task, the idea, and the steps. No
 * hint gives the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '12.1': [
    'There are ten members, and three of them are Byzantine. Draw two sets of voters that share only these three. How large can both sets be?',
    'Two sets of q among n members share at least 2q - n of them. They must share more than f. And the correct members must be enough by themselves.',
    'With f faulty members among n, a quorum must be larger than (n + f) / 2, and at most n - f. Any whole number in between is right.',
  ],
  '12.2': [
    'An agent has voted for a state. Now a better one arrives. What happens to the agents that have counted its first vote?',
    'The memory says for which state this agent has voted.',
    'If the agent has voted, return the same state again. If not, return a state that it has received, or undefined if there is none.',
  ],
  '12.3': [
    'Three of ten agents have crashed, and you do not know which ones. For which votes can you wait?',
    'Compare the votes for one state with votesMin. The number of all votes that have arrived says nothing.',
    'For each state, count its votes. Return a state that has at least votesMin of them, and undefined if there is none.',
  ],
  '12.4': [
    'You are a Byzantine member, and have too few votes for your state. Which list would you show to an outsider?',
    'A vote does not count if it is for another state, if it is a duplicate, or if the voter is no member.',
    'Leave out votes for other states, and voters whose number is not below members. Return whether at least votesMin(members) different voters are left.',
  ],
  '12.5': [
    'An agent contacts three others in a round. How many rounds does it take until it has met 67 agents?',
    'An agent can relay the votes that it received from others. They are signed, so nobody has to trust it.',
    'Return all votes in the memory, not only the one of this agent, and not only the newest ones.',
  ],
  '12.6': [
    'The writer has signed two states. Half of the honest agents voted for the one, and half for the other. All of them receive all votes.',
    'Byzantine members vote for both states. An agent has counted their votes, and has decided. What if the others do not count them?',
    'Count the votes for each state separately, also those of agents that voted for both. Decide on the state that has at least votesMin votes, and go on relaying all votes.',
  ],
  '12.7': [
    'If 100 of 1 000 agents are Byzantine, about 2 of 20 committee members are. How often are there 7 or more?',
    'unsafeChance gives the chance for one size. More members make it smaller, but not with each step.',
    'Try the sizes from 1 upwards, and return the first one for which unsafeChance is at most 1 in 10 000.',
  ],
  '12.8': [
    'Write down for each swarm how many votes a gets, and how many b gets.',
    'Byzantine members vote for both states, so they count twice: once for a, and once for b.',
    'The votes for a come from the Byzantine members and from the honest members that received a first. The same holds for b. Compare both numbers with the quorum.',
  ],
  '12.9': [
    'Three votes decide here. Which members vote for a, and which ones for b?',
    'mallory votes for both. Two honest agents are therefore enough for each state, if they do not receive the other state first.',
    'Show a to the one agent that may get it, and let it meet the other agent that must decide a. Then do the same with b.',
  ],
  '12.10': [
    'An agent can relay any vote. Which column says who has signed it?',
    'Look for one voter with votes for two states. The same vote from two agents proves nothing.',
    'Go through the lines, and look at the voter, not at the agent that relays. Note the state of each voter, until one has a different state. The answer is this voter, with both lines.',
  ],
};

/** The hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'two-decisions': [
    'Two quorums of q among n members share at least 2q - n members. How many must they share, so that one of these is honest?',
    'They must share more than f. Solve 2q - n > f for q, and take the next whole number that is strictly above the bound.',
  ],
  'liars-can-stop-it': [
    'If f members never vote, n - f votes are all that can come. That is the largest quorum that works.',
  ],
  'counts-repeated': [
    'Count voters, and not votes: put the numbers of the voters into a Set. A Set of vote objects keeps the copies.',
  ],
  'counts-stranger': [
    'The members have the numbers 0 to members - 1. Leave out every other voter before you count.',
  ],
  'counts-other-state': [
    'Compare the whole state of each vote with the argument `state` before you count its voter.',
  ],
  'enough-is-refused': [
    'Print your count: exactly votesMin(members) voters are enough. If it is too low, look for what loses voters, such as a bit mask, which holds only 32.',
  ],
  'one-vote-spoils-it': [
    'Skip a vote that does not count, and go on. A vote of a member for this state counts, whatever else that member has signed.',
  ],
  'counts-short': [
    'Compare the number of voters with votesMin(members). With a lower threshold, two states could both have a certificate.',
  ],
  'too-often-unsafe': [
    'A sample can have a larger share of Byzantine agents than the swarm. Let unsafeChance judge each size for these arguments, and return one for which it is at most 1 in 10 000.',
  ],
  'no-such-committee': [
    'Return a whole number from 1 to 500 on every path. Even without Byzantine agents, one member must vote.',
  ],
  'too-many-voters': [
    'The safe size depends on the share of Byzantine agents, and hardly on the size of the swarm. Search upwards from 1 with unsafeChance, and stop at the first safe size.',
  ],
  'signs-twice': [
    'vouch is called again after each message. Which field of the memory shows what it has answered before?',
    'If memory.vouched is set, return it before you look at any state or vote.',
  ],
  'never-signs': [
    'The first vote needs no votes of others. If the agent has not voted, choose from memory.states as soon as there is one.',
  ],
  'signs-for-anything': [
    'Choose only from memory.states. If that list is empty, return undefined, and no other value.',
  ],
  'accepts-too-early': [
    'Count the votes of each state separately, and compare that count with the argument votesMin. Neither the total of all votes nor a lead over another state decides.',
  ],
  'waits-for-more': [
    'Several votes can come in one message, so the count can jump over votesMin. Test each state for votesMin votes or more.',
  ],
  'refuses-the-other-state': [
    'An agent can be outvoted. Count for every state in the memory: memory.vouched limits how it votes, and not what it decides.',
  ],
  'votes-do-not-travel': [
    'Which votes in the memory does tells leave out? The next agent may lack any of them, so relay those of other voters, old ones, and that of voter 0 too.',
  ],
  'enough-and-undecided': [
    'Select the votes for one state first, and count them afterwards. Do not reduce the memory to one vote for each voter, or remove a voter who signed both states.',
  ],
  'proof-is-not-handed-on': [
    "tells cannot know which votes make the certificate. It may need votes against this agent's own choice, and second votes of a member, so leave none out.",
  ],
};

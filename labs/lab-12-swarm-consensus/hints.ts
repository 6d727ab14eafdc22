/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '12.1': [
    'Ten members, and three of them lie. Draw two sets of voters that share only liars. How large can both sets be?',
    'Two sets of q among n members share at least 2 q - n of them. One more than the liars must be in both. And the honest members must be enough by themselves.',
    'With f liars among n members, q must be larger than (n + f) / 2, and at most n - f. Any whole number in between is right.',
  ],
  '12.2': [
    'An agent has signed for a state. Now a better one comes. What happens to those who have counted its first vote?',
    'The memory says for which state this agent has signed.',
    'If the agent has signed, return the same state again. If not, return a state that it has heard of, and wait for nobody.',
  ],
  '12.3': [
    'Three of ten agents are silent, and you do not know which ones. For which votes can you wait?',
    'Count the votes, and compare their number with votesMin. The number of votes that have come so far says nothing.',
    'For each state, count its votes. Return a state that has at least votesMin of them, and undefined if there is none.',
  ],
  '12.4': [
    'You are a liar with a friend or two. Which list would you show to a stranger?',
    'A vote does not help if it is for another state, if the list has one by the same voter already, or if the voter is no member.',
    'Leave out votes for other states, and voters whose number is not below members. Count the different voters that are left, and compare with votesMin. What was left out does no harm.',
  ],
  '12.5': [
    'An agent meets three others in a round. How many rounds does it take until it has met 67 agents?',
    'An agent can hand on the votes that it got from others. They are signed, so nobody has to trust it.',
    'Return all votes in the memory, not only the one of this agent, and not only the newest ones.',
  ],
  '12.6': [
    'The writer has signed two states. Half of the honest agents signed for the one, and half for the other. All of them hear all votes.',
    'Liars vote for both states. An agent has counted their votes, and has decided. What if all others do not count them?',
    'Count the votes for each state by itself, also those of agents that signed for both. Accept the state that has votesMin votes of its own, and go on handing on all votes.',
  ],
  '12.7': [
    'If 100 of 1 000 agents lie, about 2 of 20 voters do. How often are there 7 or more?',
    'unsafeChance gives the chance for a number of voters. More voters make it smaller, but not with each step.',
    'Try one number of voters after the other, until the chance is at most 1 in 10 000. A safer choice is also right, and costs more signatures.',
  ],
  '12.8': [
    'Write down for each swarm how many votes a gets, and how many b gets.',
    'Liars sign for both states, so they count twice: once for a, and once for b.',
    'The votes for a are the liars and the honest members that got a first. The same for b. Compare both numbers with the votes that decide.',
  ],
  '12.9': [
    'Three votes decide here. Which members sign for a, and which ones for b?',
    'mallory signs for both. So two honest agents are enough for each state, if they do not hear of the other state first.',
    'Show a to the one agent that may get it, and let it meet the other agent that must accept a. Then do the same with b.',
  ],
  '12.10': [
    'An agent can hand on any vote. Which column says who has signed?',
    'Look for one voter with votes for two states. The same vote from two agents proves nothing.',
    'Go through the voters, not through those who hand on. Note the state of each vote, until a voter has a second one. The answer is this voter, with both lines.',
  ],
};

/** Why balances cannot be spent, and what to type, as lines for people. */
import { unitText } from '../units.ts';
import { replaceCommand, type ForkView } from './forks.ts';
import type { Obstacles, Shortfall } from './shortfalls.ts';

/** A command for somebody else does not get the reader's data directory. */
const whoTypes = (isSteward: boolean): string => (isSteward ? 'type:' : 'a steward types:');

export const forkLine = ({ name, did, currency, state }: ForkView, isSteward: boolean): string => {
  const replace = `When ${name} has a new key, ${whoTypes(isSteward)} ${replaceCommand(did)}`;
  return {
    frozen: `${name} has frozen the account. ${replace}`,
    undecided: `${name} has an undecided fork, so later payments in ${currency} do not count. To see it: npm run node ledger conflicts`,
    decided: `${name} has a decided fork, so nobody can spend the ${currency} that this key pays. ${replace}`,
  }[state];
};

/** Why an account is short, and the cure. It follows `ann is` or `You are`. */
export const shortfallText = (shortfall: Shortfall, isSteward: boolean): string => {
  const { amount, cause, command } = shortfall;
  const cure =
    command === null
      ? "The account's key must be replaced first"
      : `To make up for it, ${whoTypes(isSteward)} ${command}`;
  return `${amount} ${unitText(shortfall)} short of credit, because the credit check ignores ${cause}. ${cure}`;
};

/** A node of an earlier version reports no obstacles. */
export const obstacleLines = (
  { forks = [], shortfalls = [] }: Partial<Obstacles>,
  isSteward = false,
): readonly string[] => [
  ...new Set(forks.map((each) => forkLine(each, isSteward))),
  ...shortfalls.map((each) => `${each.name} is ${shortfallText(each, isSteward)}`),
];

export const keyWarningLines = (keyWarning: string | undefined): readonly string[] =>
  keyWarning === undefined ? [] : [`warning: ${keyWarning}`];

/**
 * The messages that explain why a balance cannot be spent (a fork, missing credit or a replaced key), and which command
 * helps.
 */
import { brief } from '../shared/phrases.ts';
import { unitText } from '../shared/units.ts';
import { replaceCommand, type ForkView } from './forks.ts';
import type { Obstacles, Shortfall } from './shortfalls.ts';
import type { UnmovedView } from './unmoved.ts';

/** The words before a command. After "a steward types:", the reader's data directory is not added to the command. */
const whoTypes = (isSteward: boolean): string => (isSteward ? 'type:' : 'a steward types:');

export const forkLine = ({ name, did, currency, state }: ForkView, isSteward: boolean): string => {
  const replace = `When ${name} has a new key, ${whoTypes(isSteward)} ${replaceCommand(did)}`;
  return {
    frozen: `${name} has frozen the account. ${replace}`,
    undecided: `${name} has an undecided fork, so later payments in ${currency} do not count. To see it: npm run node ledger conflicts`,
    decided: `${name} has a decided fork, so nobody can spend the ${currency} that this key pays. ${replace}`,
  }[state];
};

/** Why an account lacks credit, and the grant that repairs it. The text follows `ann is` or `You are`. */
export const shortfallText = (shortfall: Shortfall, isSteward: boolean): string => {
  const { amount, cause, command } = shortfall;
  const cure =
    command === null
      ? "The account's key must be replaced first"
      : `To make up for it, ${whoTypes(isSteward)} ${command}`;
  return `${amount} ${unitText(shortfall)} short of credit, because the credit check ignores ${cause}. ${cure}`;
};

/**
 * The most unmoved payments (see `unmoved.ts`) that are listed for one replaced key, because a thief can sign any
 * number of them.
 */
const UNMOVED_SHOWN_MAX = 20;

/** Returns the advice for each replaced key: a line for each unmoved payment, and then what to do. */
export const unmovedLines = (all: readonly UnmovedView[] = []): readonly string[] =>
  [...new Set(all.map(({ did }) => did))].flatMap((key) => {
    const payments = all.filter(({ did }) => did === key);
    const { name, command, isSteward } = payments.find((each) => each.command) ?? payments[0]!;
    const more = payments.length - UNMOVED_SHOWN_MAX;
    const cure =
      command && ` If ${name} confirms all that it has paid, ${whoTypes(isSteward)} ${command}`;
    return [
      ...payments
        .slice(0, UNMOVED_SHOWN_MAX)
        .map(
          (each) =>
            `${name}'s replaced key has paid ${each.amount} ${unitText(each)} to ${each.to} (entry ${brief(each.id)}), and that debt has not moved to the new key`,
        ),
      ...(more > 0 ? [`and ${more} more: npm run node history ${key}`] : []),
      `Such a payment counts, but a stranger may have the old key.${cure ?? ''}`,
    ];
  });

/** The lines for all obstacles. */
export const obstacleLines = (
  { forks, shortfalls, unmoved }: Obstacles,
  isSteward = false,
): readonly string[] => [
  ...new Set(forks.map((each) => forkLine(each, isSteward))),
  ...shortfalls.map((each) => `${each.name} is ${shortfallText(each, isSteward)}`),
  ...unmovedLines(unmoved),
];

export const keyWarningLines = (keyWarning: string | undefined): readonly string[] =>
  keyWarning === undefined ? [] : [`warning: ${keyWarning}`];

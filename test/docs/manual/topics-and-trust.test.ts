/** The page on topics and trust agrees with the code. */
import { BUDGETS } from '#contracts/trust.ts';
import { hasTables, table } from './page.ts';

const budgets = (): string =>
  table(
    [
      'class',
      'bytes in one pull',
      'pulls at a time',
      'back-off in ms',
      'subscriptions',
      'messages a second',
      'at once',
    ],
    Object.entries(BUDGETS).map(([name, budget]) => [
      name,
      String(budget.pullBytesMax),
      String(budget.pullsMax),
      `${budget.backOffMsMin} to ${budget.backOffMsMax}`,
      String(budget.subscriptionsMax),
      String(budget.messagesPerSecondMax),
      String(budget.messagesBurstMax),
    ]),
  );

hasTables('topics-and-trust', {
  budgets,
});

/**
 * The command `node snapshot`: saves or checks the node's snapshot of its topics, subscriptions and version vectors.
 */
import { choice, question } from './subcommand.ts';

interface Extent {
  readonly topics: number;
  readonly subscriptions: number;
  readonly clocks: number;
}

const extentOf = ({ topics, subscriptions, clocks }: Extent): string =>
  `${topics} topics, ${subscriptions} subscriptions, ${clocks} clock components`;

export const snapshot = choice({
  name: 'snapshot',
  summary: 'saves or checks the snapshot',
  verbs: {
    save: question({
      summary: 'saves topics, subscriptions and clocks now',
      method: 'snapshot.save',
      print: (extent) => [`saved: ${extentOf(extent)}`],
    }),
    verify: question({
      summary: 'checks the current and the previous snapshot',
      method: 'snapshot.verify',
      print: (generations) =>
        (['current', 'previous'] as const).map((name) => {
          const found = generations[name];
          return `${name.padEnd(8)}  ${found.status === 'good' ? `good: ${extentOf(found)}` : found.reason}`;
        }),
    }),
  },
});

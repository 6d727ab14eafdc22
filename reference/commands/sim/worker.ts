/** One worker process of `sim many` (see `pool.ts`): runs the simulations that it is sent, and ends with its parent. */
import { outcomeOf } from './pool.ts';
import type { Trial } from './trial.ts';

// Ctrl-C reaches every process of the terminal. The worker ignores it, and its parent decides.
process.on('SIGINT', () => {});
process.on('disconnect', () => process.exit(0));
process.on('message', (trial) => {
  void outcomeOf(trial as Trial).then((outcome) => process.send?.(outcome));
});

/** Runs a consensus algorithm for `npm run swarm` round by round, so that Ctrl-C can stop it between two rounds. */
import { setImmediate as turn } from 'node:timers/promises';
import { playConsensus } from '#reference/swarm/consensus/engine.ts';
import type { ConsensusRun, RunOptions } from '#reference/swarm/consensus/run.ts';
import { giveReason, printJson } from '../../../terminal/envelope.ts';
import { EXIT } from '../../../terminal/exit.ts';
import type { SwarmObservers } from '../play.ts';

/** Returns undefined if the run was stopped. */
export const playRun = async (
  options: RunOptions,
  watching: SwarmObservers,
): Promise<ConsensusRun | undefined> => {
  const correct = options.agents - options.faults.liars.length;
  const rounds = playConsensus(options);
  for (;;) {
    const step = rounds.next();
    if (step.done === true) return step.value;
    const { round, decided } = step.value;
    watching.progressed({ round, of: undefined, share: decided / correct });
    await turn();
    if (watching.isEnding()) return undefined;
  }
};

/** Reports that Ctrl-C came before there was a result. Returns the exit code. */
export const stopped = (isJson: boolean): number => {
  const reason = 'stopped by Ctrl-C, before the result';
  giveReason(reason);
  if (isJson) printJson({ ok: false, reason: [reason] });
  else console.log(reason);
  return EXIT.interrupted;
};

/**
 * Chooses the lab for a command of `npm run lab` that names none. Usually it is the lab that the learner worked on
 * last.
 */
import { existsSync } from 'node:fs';
import { allLabs, type Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { knownOf, openWarmUp } from './next-step.ts';
import { hasWork } from '../learner/progress.ts';
import type { LabDefaults } from './request.ts';

/** In this environment variable, `watch` names the lab on its screen to a command that it starts. */
export const WATCHED_LAB = 'MURMURATION_WATCHED_LAB';

/**
 * The lab that the learner worked on last. The state file of an earlier release does not name it, so `turn`, the order
 * in which the labs were changed, decides. Work from another computer has no `turn`, and then the begun lab that is
 * latest in the course is chosen.
 */
const lastLab = ({ places, state }: CommandContext): Lab | undefined => {
  const { labs, lastLab: name } = state.read();
  const turnOf = (lab: Lab): number => labs[lab.name]?.turn ?? 0;
  const begun = allLabs().filter((lab) => existsSync(places.learners(lab)) || hasWork(places, lab));
  const inTurn = begun.toSorted((left, right) => turnOf(left) - turnOf(right));
  return (
    begun.find((lab) => lab.name === name) ??
    inTurn.findLast((lab) => hasWork(places, lab)) ??
    inTurn.at(-1)
  );
};

export const labDefaults = (context: CommandContext): LabDefaults => ({
  watched: allLabs().find(({ name }) => name === process.env[WATCHED_LAB]),
  last: () => lastLab(context),
  first() {
    const known = knownOf(context);
    return openWarmUp(known) ?? known.assigned[0]!;
  },
});

/** `play`: the learner's nodes in the browser; with a token or a check, from that run on. */
import type { OwnInputs } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { OwnSchedule } from '#labs/lab-15-replicated-log/checks/own-line.ts';
import { grade } from '../grading/grade.ts';
import type { ReplayInput } from '../grading/replay.ts';
import { gossipRules } from '../play/gossip-rules.ts';
import { protocolRules } from '../play/protocol-rules.ts';
import { raftRules } from '../play/raft-rules.ts';
import type { Rules } from '../play/rules.ts';
import { play as playIn } from '../play/play.ts';
import { beginningOf } from '../gossip-world/own.ts';
import type { Schedule } from '../gossip-world/draw.ts';
import type { Scripted } from '../protocol-world/inputs.ts';
import type { OwnSchedules } from '../protocol-world/own.ts';
import { PLAYED_LABS } from './grammar.ts';
import { withFolder } from './asked.ts';
import type { CommandContext } from '../context/context.ts';
import { restoreMissing } from '../learner/restore.ts';
import { checkNamed } from './hints.ts';
import { refuseUndrawn, sceneOf, sceneOfToken, termsOf } from './scene.ts';
import type { LabRequest } from './request.ts';
import type { Grading } from './verdict/grader.ts';

/** The run with which a play begins. */
interface Opened extends ReplayInput {
  readonly hasFailed: boolean;
}

/** The run of the token, or the one that `html` draws for the check. undefined: neither is named. */
const openRun = async (
  grading: Grading,
  { token, check }: LabRequest,
): Promise<Opened | undefined> => {
  if (token !== undefined) return { ...(await sceneOfToken(token, grading)), hasFailed: true };
  if (check === undefined) return undefined;
  const { after = [] } = checkNamed(await grading.lab.checkpoint(), check);
  await refuseUndrawn(grading, check, 'html');
  const result = await grade({
    ...termsOf(grading),
    seed: grading.seed,
    checks: [...after, check],
  });
  // Until the checks that it needs pass, its failure shows only what they lack.
  const first = result.checks.find(({ verdict }) => verdict !== 'pass');
  const checks = first?.id === check && first.verdict === 'fail' ? [first] : [];
  const scene = await sceneOf({ ...result, checks }, { ...grading, check }, 'html');
  return { ...scene, hasFailed: checks.length > 0 };
};

const rulesOf = (lab: Lab, own: OwnInputs, opened: Opened | undefined): Rules => {
  if (opened && !('steps' in (opened.input as object))) {
    throw new Fault(
      'usage',
      'this run is no list of steps, so it cannot be played by hand: use html or text',
    );
  }
  if ('clusters' in own)
    return protocolRules(lab.name, own as OwnSchedules, opened?.input as Scripted | undefined);
  const isRaft = lab.layer === 'raft';
  if (!opened) return isRaft ? raftRules() : gossipRules();
  const { check, input, hasFailed } = opened;
  const isOwn = check === own.check;
  // The ending of an own schedule is added to whatever is played.
  if (!isRaft) return gossipRules(isOwn ? (input as Schedule) : beginningOf(input as Schedule));
  return raftRules({ ...(input as OwnSchedule), ...(hasFailed && !isOwn && { check: check.id }) });
};

/** The exit code, when somebody has ended it. Throws Fault `usage` for a lab without nodes. */
export const play = async (
  grading: Grading,
  request: LabRequest,
  context: CommandContext,
): Promise<number> => {
  const { lab } = grading;
  const { own } = await lab.checkpoint();
  if (!own)
    throw new Fault('usage', `lab ${lab.number} cannot be played by hand; labs ${PLAYED_LABS} can`);
  const subject = withFolder(grading.subject, 'play');
  if (subject.isCopy) context.note('this is a copy: edits are not loaded, and no schedule is kept');
  const restored = subject.name === 'mine' ? restoreMissing(context.places, lab) : undefined;
  if (restored !== undefined) context.note(restored);
  const opened = await openRun(grading, request);
  const rules = rulesOf(lab, own, opened);
  return playIn({ lab, subject, context, rules });
};

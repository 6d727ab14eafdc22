/** Runs loaded code on one input of a check, and draws the result with the lab's picture for that check. */
import type { Illustration } from '#reference/picture/drawing.ts';
import type { Picture } from '#labs/pictures.ts';
import { whereText } from '../naming.ts';
import { judgeReply } from './judge.ts';
import { replyTo, type ReplayInput } from './replay.ts';
import type { Allowance } from './result.ts';
import { standInsOf } from './slips.ts';
import type { LoadedCode } from './target.ts';

/**
 * Returns the drawings for one input. Code that throws or does not return gets a finding, and no drawings.
 *
 * @param pathOf Returns the path to display for a source file.
 */
export const illustrate = async (
  loaded: LoadedCode,
  scene: ReplayInput,
  picture: Picture,
  pathOf: (file: string) => string,
): Promise<Pick<Illustration, 'finding' | 'problem' | 'drawings'> & Allowance> => {
  const { code, runner } = loaded;
  const { check, seeds } = scene;
  const standIns = await standInsOf({ loaded, check, seeds });
  const input = picture.detailed?.(scene.input) ?? scene.input;
  const reply = await replyTo(runner, { ...scene, input }, standIns);
  const judgement = judgeReply(code, check, input, reply);
  if (judgement.verdict === 'defect') throw new Error(judgement.reason);
  if (judgement.verdict === 'unfinished' || judgement.verdict === 'environment') {
    return { drawings: [], problem: judgement.reason };
  }
  const found = 'finding' in judgement ? judgement.finding : undefined;
  const drawings = reply.kind === 'observed' ? picture.draw(input, reply.observation, found) : [];
  if (judgement.verdict === 'pass') return { drawings, standIns };
  const words =
    'finding' in judgement
      ? judgement.finding
      : { headline: judgement.reason, input: judgement.input };
  return { drawings, standIns, finding: { ...words, where: whereText(judgement.where, pathOf) } };
};

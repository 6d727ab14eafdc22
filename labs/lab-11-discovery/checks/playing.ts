/** Makes a check of plays and of the properties that must hold in them, or adds plays to another check. */
import type { Check, Finding } from '#checkpoint';
import type { Claim, Table } from '../given.ts';
import { BASIC, isSame, type Law } from './laws.ts';
import {
  callOf,
  claimOf,
  linesOf,
  observePlay,
  playText,
  shorter,
  SLOTS_MAX,
  type Play,
  type Seen,
} from './plays.ts';

/** Whether `places` has returned 1 to 4 different claims out of those offered, and has changed none. */
const isChoice = (kept: Table, offered: Table): boolean => {
  const isOffered = (claim: Claim): boolean =>
    offered.some((each) => isSame(each, claim) && claim.untilMs === each.untilMs);
  const isDistinct = new Set(kept.map(({ address }) => address)).size === kept.length;
  return kept.length >= 1 && kept.length <= SLOTS_MAX && isDistinct && kept.every(isOffered);
};

/** The first step after which something is wrong. */
const judgePlay = (
  play: Play,
  seen: readonly Seen[],
  laws: readonly Law[],
): Finding | undefined => {
  for (const [index, step] of play.steps.entries()) {
    const before = [...(seen[index]!.start ?? []), ...(seen[index - 1]?.table ?? [])].filter(
      ({ untilMs }) => step.atMs < untilMs,
    );
    const mistake = laws.map((law) => law(before, step, seen[index]!)).find((each) => each);
    if (!mistake) continue;
    const { mark, ...finding } = mistake;
    const { kept } = seen[index]!;
    const isInPlaces = kept && !isChoice(kept, [...before, claimOf(step)]);
    return {
      ...finding,
      input: playText({ ...play, steps: [step] }),
      trace: linesOf(play, seen, index, mark),
      call: callOf(step),
      place: { file: 'table.ts', symbol: isInPlaces ? 'places' : 'take' },
    };
  }
  return undefined;
};

/** The parts of a check whose inputs are plays. `laws` hold in addition to the basic ones, and are asked first. */
export const playing = (laws: readonly Law[] = []) => ({
  observe: observePlay,
  judge: (play: Play, seen: readonly Seen[]) => judgePlay(play, seen, [...laws, ...BASIC]),
  smaller: shorter,
  inputText: playText,
});

const isPlay = (input: unknown): input is Play => 'steps' in Object(input);

/** The same check, with these plays behind its own inputs. */
export const withPlays = (base: Check, plays: readonly Play[], laws: readonly Law[]): Check => ({
  ...base,
  inputs: (draw) => [...base.inputs(draw), ...plays],
  observe: (parts, input) =>
    isPlay(input) ? observePlay(parts, input) : base.observe(parts, input),
  judge: (input, seen) =>
    isPlay(input) ? playing(laws).judge(input, seen as readonly Seen[]) : base.judge(input, seen),
  smaller: (input) => (isPlay(input) ? shorter(input) : []),
  inputText: (input) => (isPlay(input) ? playText(input) : base.inputText!(input)),
});

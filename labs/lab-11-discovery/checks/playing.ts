/**
 * Makes a check of plays and of the properties that must hold in them.
 *
 * A check about a situation, such as a full table, also runs a control play: the same packets without that situation.
 * A property that fails there too is the subject of another check, and is not charged again.
 */
import type { Check, Finding, Parts, TraceLine } from '#checkpoint';
import type { Claim, Table } from '../given.ts';
import { listed, others, type Law } from './laws.ts';
import { attempt, observePlay, type Seen } from './observing.ts';
import {
  announces,
  callOf,
  claimOf,
  inTime,
  isSame,
  playText,
  shorter,
  sightingText,
  SLOTS_MAX,
  tableText,
  type Play,
} from './plays.ts';

export interface Terms {
  /** The properties that belong to this check alone. */
  readonly own?: readonly Law[];
  /** Properties that must hold if they do in the control play. */
  readonly also?: readonly Law[];
  readonly controlOf?: (play: Play) => Play;
}

export interface Played {
  readonly seen: readonly Seen[];
  readonly control?: readonly Seen[];
}

/** A check with a control play begins with it, because a table that cannot hold two peers would pass without being tried. */
export const TWO_PEERS: Play = {
  ...inTime(announces('ann', '10.0.0.1:7001'), announces('ben', '10.0.0.2:7001')),
  isBasic: true,
};

/** Whether `places` has returned 1 to 4 different claims out of those offered, and has changed none. */
const isChoice = (kept: Table, offered: Table): boolean => {
  const isOffered = (claim: Claim): boolean =>
    offered.some((each) => isSame(each, claim) && claim.untilMs === each.untilMs);
  const isDistinct = new Set(kept.map(({ address }) => address)).size === kept.length;
  return kept.length >= 1 && kept.length <= SLOTS_MAX && isDistinct && kept.every(isOffered);
};

const LINES_MAX = 8;

/** The last steps up to a bad one, each with the table after it. */
const linesOf = (
  { steps }: Play,
  seen: readonly Seen[],
  bad: number,
  mark: string,
): readonly TraceLine[] =>
  steps
    .slice(0, bad + 1)
    .map(({ atMs, sighting }, index) => ({
      atMs,
      text: `${sightingText(sighting)}; table: ${tableText(seen[index]!.table, seen[index]!.hidden)}`,
      ...(index === bad && { bad: true, mark }),
    }))
    .slice(-LINES_MAX);

/** The first step after which something is wrong. */
const judgePlay = (
  play: Play,
  { seen, control }: Played,
  laws: readonly Law[],
): Finding | undefined => {
  for (const [index, result] of seen.entries()) {
    const step = play.steps[index]!;
    const mistake = laws.map((law) => law(step, result, control?.[index])).find((each) => each);
    if (!mistake) continue;
    const { mark, claim: _, ...finding } = mistake;
    const isInPlaces = result.kept && !isChoice(result.kept, [...result.before, claimOf(step)]);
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

/** The parts of a check whose inputs are plays. */
export const playing = ({ own = [], also = [], controlOf }: Terms) => ({
  observe: (parts: Parts, play: Play): Played => {
    if (!controlOf || play.isBasic) return { seen: observePlay(parts, play) };
    const control = attempt(() => observePlay(parts, controlOf(play)));
    return control ? { seen: observePlay(parts, play), control } : { seen: [] };
  },
  judge: (play: Play, played: Played): Finding | undefined => {
    if (play.isBasic) return judgePlay(play, played, [listed, others]);
    const { steps } = controlOf?.(play) ?? play;
    const holds = (law: Law): boolean =>
      !played.control?.some((seen, index) => law(steps[index]!, seen));
    return judgePlay(play, played, [...own, ...also.filter(holds)]);
  },
  smaller: shorter,
  inputText: playText,
});

export const isPlay = (input: unknown): input is Play => 'steps' in Object(input);

/** The same check, with these plays behind its own inputs. */
export const withPlays = (base: Check, plays: readonly Play[], terms: Terms): Check => {
  const { observe, judge } = playing(terms);
  return {
    ...base,
    inputs: (draw) => [...base.inputs(draw), ...plays],
    observe: (parts, input) => (isPlay(input) ? observe(parts, input) : base.observe(parts, input)),
    judge: (input, seen) =>
      isPlay(input) ? judge(input, seen as Played) : base.judge(input, seen),
    smaller: (input) => (isPlay(input) ? shorter(input) : []),
    inputText: (input) => (isPlay(input) ? playText(input) : base.inputText!(input)),
  };
};

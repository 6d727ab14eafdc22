/**
 * Builds checks for lab 11 (discovery) from packet sequences ("plays") and the properties that must hold in them.
 *
 * A check about a situation, such as a full table, also runs a control play: the same packets without that situation. A
 * mistake that also appears in the control play does not come from the situation, and belongs to another check.
 */
import type { Cause, Check, FailedInput, Finding, Parts, TraceLine } from '#checkpoint';
import { PEERS_MAX, type Claim, type Table } from '../given.ts';
import { listed, once, others, OWNERS, type Law, type Mistake } from './laws.ts';
import { attempt, CURRENT, observePlay, type Seen } from './observing.ts';
import {
  announces,
  callOf,
  claimOf,
  inTime,
  isGoodbye,
  isSame,
  peersIn,
  playText,
  shorter,
  sightingText,
  SLOTS_MAX,
  tableText,
  type Play,
  type Step,
} from './plays.ts';

export interface Terms {
  /** The properties that belong to this check alone. */
  readonly own?: readonly Law[];
  /** Properties that must hold if they do in the control play. */
  readonly also?: readonly Law[];
  readonly controlOf?: (play: Play) => Play;
  /** The ids of the checks that test the behaviour which remains in the control play. */
  readonly inControl?: readonly string[];
}

export interface Played {
  readonly seen: readonly Seen[];
  readonly control?: readonly Seen[] | undefined;
}

/**
 * The first input of every check that has a control play. Without it, a table that cannot hold two peers would pass
 * untested.
 */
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

/** Two lines for each step: the packet, and the table after it. The table of a breach is marked. */
const linesOf = ({ steps }: Play, seen: readonly Seen[], breach?: Breach): readonly TraceLine[] =>
  seen.flatMap(({ table, hidden }, index): TraceLine[] => {
    const { atMs, sighting } = steps[index]!;
    const marking = breach?.index === index && { bad: true, mark: breach.mistake.mark };
    return [
      { atMs, text: sightingText(sighting) },
      { atMs, text: `table: ${tableText(table, hidden)}`, ...marking },
    ];
  });

/** A property that is broken at one step, and the other checks that can have caused it. */
interface Breach {
  readonly index: number;
  readonly mistake: Mistake;
  readonly causes: readonly string[];
}

/** The checks that judge this property at such a step. */
const checksOn = (law: Law, step: Step, { hidden, before }: Seen): readonly string[] => [
  // Only `swept` is missing from `OWNERS`. In a control play, it is violated by a wrong TTL.
  OWNERS.get(law) ?? '11.4',
  ...(isGoodbye(step) ? ['11.3'] : law === listed ? ['11.4'] : []),
  ...(hidden + peersIn(before) > PEERS_MAX / 2 ? ['11.5'] : []),
];

const breachesIn = (
  { own = [], also = [], controlOf, inControl }: Terms,
  play: Play,
  { seen, control = [] }: Played,
): readonly Breach[] => {
  const causesOf = (law: Law, step: Step, { diagnosis }: Mistake): readonly string[] => {
    const { steps } = controlOf?.(play) ?? play;
    // A control play that leaves out the goodbyes can lack this refresh. A duplicate then appears only in the original
    // play.
    if (law === once && steps.length < play.steps.length && !isGoodbye(step)) return ['11.2'];
    return (also.includes(law) ? control : [])
      .flatMap((result, index) => {
        const there = law(steps[index]!, result);
        // Both diagnoses of `listed` mean the same mistake. The second is for a table with expired addresses.
        const isAlike = there && (law === listed || there.diagnosis === diagnosis);
        return isAlike ? checksOn(law, steps[index]!, result) : [];
      })
      .filter((id) => inControl?.includes(id));
  };
  return seen.flatMap((result, index) =>
    (play.isBasic ? [listed, others] : [...own, ...also]).flatMap((law) => {
      const mistake = law(play.steps[index]!, result, control[index]);
      if (!mistake) return [];
      return {
        index,
        mistake,
        causes: [
          ...(result.hasExpirySlip ? ['11.1'] : []),
          ...causesOf(law, play.steps[index]!, mistake),
        ],
      };
    }),
  );
};

const isUnexplained = ({ causes }: Breach): boolean => causes.length === 0;

/**
 * Names another check as a possible cause. If 11.1 fails only because `current` changes its argument, that does not
 * explain a wrong expiry.
 */
const causeIn = (check: string): Cause<Play> => ({
  check,
  isSame: ({ finding }) => check !== '11.1' || finding?.diagnosis !== 'changes-the-old-table',
});

const findingOf = (play: Play, { seen }: Played, breach: Breach): Finding => {
  const { index, mistake } = breach;
  const [step, { kept, before }] = [play.steps[index]!, seen[index]!];
  const { mark: _mark, claim: _claim, ...finding } = mistake;
  const isInPlaces = kept && !isChoice(kept, [...before, claimOf(step)]);
  return {
    ...finding,
    input: playText({ ...play, steps: [step] }),
    trace: linesOf(play, seen.slice(0, index + 1), breach).slice(-LINES_MAX),
    call: callOf(step),
    place: { file: 'table.ts', symbol: isInPlaces ? 'places' : 'take' },
  };
};

/** Makes the judge of a probe (extra inputs without points). It ignores mistakes that another check may have caused. */
export const probing =
  (terms: Terms) =>
  (play: Play, played: Played): Finding | undefined => {
    const breach = breachesIn(terms, play, played).find(isUnexplained);
    return breach && findingOf(play, played, breach);
  };

/** The parts of a check whose inputs are plays. */
export const playing = (terms: Terms) => {
  const { controlOf, inControl = [] } = terms;
  const breachIn = (play: Play, played: Played): Breach | undefined => {
    const breaches = breachesIn(terms, play, played);
    return breaches.find(isUnexplained) ?? breaches[0];
  };
  return {
    uses: [CURRENT],
    observe: (parts: Parts, play: Play): Played => ({
      control:
        controlOf && !play.isBasic ? attempt(() => observePlay(parts, controlOf(play))) : undefined,
      seen: observePlay(parts, play),
    }),
    judge: (play: Play, played: Played): Finding | undefined => {
      const breach = breachIn(play, played);
      return breach && findingOf(play, played, breach);
    },
    causes: ({
      input,
      observation,
      thrownAt,
    }: FailedInput<Play, Played>): readonly Cause<Play>[] => {
      if (input.isBasic) return [];
      if (observation) return [...new Set(breachIn(input, observation)?.causes)].map(causeIn);
      // Code that cannot even fill a table has not shown the behaviour that 11.5 tests. Another check therefore counts
      // as the cause only if the same play without its packets passes.
      const filled = !inControl.includes('11.5') && { control: { ...input, steps: [] } };
      const throwsThere = (theirs: FailedInput): boolean => theirs.thrownAt === thrownAt;
      return inControl.map((check) => ({ check, isSame: throwsThere, ...filled }));
    },
    smaller: shorter,
    inputText: playText,
    describe: (play: Play, played: Played) => linesOf(play, played.seen, breachIn(play, played)),
  };
};

export const isPlay = (input: unknown): input is Play => 'steps' in Object(input);

/** Returns the same check with these plays added after its own inputs. */
export const withPlays = (base: Check, plays: readonly Play[], terms: Terms): Check => {
  const { uses, observe, judge, describe } = playing(terms);
  return {
    ...base,
    uses,
    inputs: (draw) => [...base.inputs(draw), ...plays],
    observe: (parts, input) => (isPlay(input) ? observe(parts, input) : base.observe(parts, input)),
    judge: (input, seen) =>
      isPlay(input) ? judge(input, seen as Played) : base.judge(input, seen),
    smaller: (input) => (isPlay(input) ? shorter(input) : []),
    inputText: (input) => (isPlay(input) ? playText(input) : base.inputText!(input)),
    describe: (input, seen) =>
      isPlay(input) ? describe(input, seen as Played) : base.describe!(input, seen),
  };
};

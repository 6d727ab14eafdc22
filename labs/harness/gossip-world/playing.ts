/** Builds checks that run schedules in the simulated gossip network, where every node runs the learner's layers. */
import { check, type Check, type Finding, type Kept, type Place } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import type { Adapter } from '#checkpoint';
import type { Places, Unplaced } from './diagnosis.ts';
import { besideReference } from './costs.ts';
import { smallerSchedules, wholePlay, type Schedule } from './draw.ts';
import { judgeRun, playText, type Demands } from './laws.ts';
import { recordingOf } from './recording.ts';
import { remembering } from '../checks/remembering.ts';
import type { WorldRun } from './run.ts';
import { noteSharing, whySharing } from '../world/shared-state.ts';
import { linesWithDrops } from './drops.ts';
import { play } from './world.ts';

/** The definition of one such check, without the parts that all of them share. */
export interface Law {
  readonly id: string;
  readonly law: string;
  readonly points: number;
  readonly place: Place;
  readonly after?: readonly string[];
  /** If the hints are absent, the checkpoint must add them with `withHints`. */
  readonly hints?: Check['hints'];
  readonly demands: Demands | ((schedule: Schedule) => Demands);
  readonly inputs: (random: Random) => readonly Schedule[];
  readonly written?: Kept<Schedule>;
  /** Whether a shrunk schedule is still one for which the check's property (`law`) must hold. */
  readonly isFair?: (schedule: Schedule) => boolean;
  /** Rewrites a finding in the words of this check. */
  readonly sharpen?: (finding: Finding) => Finding;
  readonly proves: (count: number) => string;
  /** Whether the learner makes a design choice here. A pass then shows its costs beside those of the reference. */
  readonly isPriced?: boolean;
}

/** The number of schedules that the reference also runs, to compare costs. More would make every pass slower. */
const PRICED = 3;
const playReference = remembering((schedule: Schedule) => play(wholePlay(schedule)));

/** Adds a place in the learner's code to a finding that has none. */
export const placedBy =
  (places: Places) =>
  ({ placeKey = '', ...finding }: Unplaced): Finding => {
    const place = finding.place ?? places[placeKey] ?? places[finding.diagnosis];
    return place ? { ...finding, place } : finding;
  };

/** Returns a function that builds the checks of one lab from their definitions. */
export const playingWith = (adapter: Adapter, places: Places): ((law: Law) => Check) => {
  const placed = placedBy(places);
  return ({
    demands,
    inputs,
    isFair = () => true,
    sharpen = (finding) => finding,
    proves,
    isPriced = false,
    ...law
  }) => {
    const demandsOf = (schedule: Schedule): Demands =>
      typeof demands === 'function' ? demands(schedule) : demands;
    return check({
      ...law,
      inputs: ({ random }) => inputs(random),
      observe(parts, schedule: Schedule, others, load): WorldRun {
        const given = wholePlay(schedule);
        const layers = { ...others, ...adapter(parts, others) };
        const run = play(given, () => layers);
        if (!load) return run;
        const playCopies = () => play(given, () => ({ ...others, ...adapter(load(), others) }));
        return noteSharing(run, playCopies, (each) => judgeRun(given, each, demandsOf(schedule)));
      },
      judge(schedule, run) {
        const finding = judgeRun(wholePlay(schedule), run, demandsOf(schedule));
        if (finding && run.shares) return whySharing(placed(finding), law.place.file);
        return finding && placed(sharpen(finding));
      },
      smaller: (schedule: Schedule) => smallerSchedules(schedule).filter(isFair),
      inputText: (schedule) => playText(wholePlay(schedule)),
      describe: (_, run) => linesWithDrops(run),
      recording: (schedule, run) => recordingOf(run, schedule),
      proves(count, runs: readonly WorldRun[], schedules: readonly Schedule[]) {
        if (!isPriced) return proves(count);
        const reference = schedules.slice(-PRICED).map(playReference);
        return `${proves(count)}\n${besideReference(runs.slice(-PRICED), reference)}`;
      },
    });
  };
};

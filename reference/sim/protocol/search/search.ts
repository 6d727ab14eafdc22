/** The search of `explore`, the simulator for any protocol: looks for a failing run, and shrinks it. */
import { Tally } from '../tally.ts';
import type { Subject, World } from '../world.ts';
import { attempt } from './attempt.ts';
import { reproduced } from './replay.ts';
import { shortestLike } from './shortest.ts';
import { shrink } from './shrink.ts';
import { doubtfulCore, openRequestsIn, undecidedError } from './undecided.ts';

/**
 * The search for a shorter failure gets this many events for each run that the user has allowed, because few runs are
 * a sign of slow nodes. More than `RESTART_EVENTS_MAX` would rarely help.
 */
const [RESTART_EVENTS_PER_RUN, RESTART_EVENTS_MAX] = [100, 200_000];

export class Search {
  /** What has happened in the runs so far. */
  readonly tally: Tally;

  private readonly subject: Subject;
  private readonly seed: string;
  /** Of the runs that had to be repeated, the one with the most open requests. */
  private widest: { readonly world: World; readonly open: number } | undefined;
  /** A run that no budget decides, and that no other run can stand for. */
  private undecidable: World | undefined;

  constructor(subject: Subject, seed: string) {
    [this.subject, this.seed] = [subject, seed];
    this.tally = new Tally(subject.protocol);
  }

  /** Tries up to `runs` runs, and returns a failing one, shrunk. */
  find(runs: number): World | undefined {
    for (let run = 0; run < runs; run++) {
      const failing = this.tryRun(run);
      if (failing) return this.shortest(failing, run, runs);
    }
    const core = this.examineWidest();
    return core && reproduced(shrink(core));
  }

  /** Plays the run with this number, and returns it if it fails. */
  tryRun(run: number): World | undefined {
    const hopelessOpenMax = this.widest?.open ?? 0;
    const { world, original } = attempt(this.subject, this.seed, run, { hopelessOpenMax });
    world.nodes.verifyViews();
    this.tally.add(world, original !== undefined);
    if (world.isUndecided) this.undecidable ??= world;
    const open = original ? openRequestsIn(original.nodes.history) : 0;
    if (original && open > (this.widest?.open ?? 0)) this.widest = { world: original, open };
    return world.broken && world;
  }

  /**
   * Repeating runs with one request at a time would hide a mistake that needs many at once. So the widest of them is
   * shrunk to a core, which must be decided. Returns the core if it fails.
   */
  examineWidest(): World | undefined {
    const core = this.widest && doubtfulCore(this.subject, this.widest.world);
    if (core?.isUndecided) this.undecidable = core;
    return core?.broken && core;
  }

  /** The error that says why the runs so far are no pass even if none has failed, if there is such a reason. */
  doubt(): RangeError | undefined {
    return this.undecidable ? undecidedError(this.undecidable) : this.tally.doubt();
  }

  /** The shortest run that is found to fail like this one, which has the number `run` among `runs`. */
  shortest(failing: World, run: number, runs: number): World {
    let next = run;
    const nextRun = (eventsMax: number): World =>
      attempt(this.subject, this.seed, ++next, { eventsMax, hopelessOpenMax: Infinity }).world;
    const eventsMax = Math.min(RESTART_EVENTS_PER_RUN * runs, RESTART_EVENTS_MAX);
    return reproduced(shortestLike(failing, nextRun, eventsMax));
  }
}

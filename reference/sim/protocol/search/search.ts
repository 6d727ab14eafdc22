/** The search of `explore`, the simulator for any protocol: looks for a failing run, and shrinks it. */
import { Tally } from '../tally.ts';
import type { Subject, World } from '../world.ts';
import { attempt, type Attempt } from './attempt.ts';
import { smallest } from './replay.ts';
import { doubtfulCore, openRequestsIn, undecidedError } from './undecided.ts';

/**
 * If a shrunk run has more than `SHORT_STEPS_MAX` steps, the search goes on for `MORE_RUNS` runs, or until
 * `MORE_FAILURES` more have failed.
 */
const [SHORT_STEPS_MAX, MORE_RUNS, MORE_FAILURES] = [12, 300, 3];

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
    return core && smallest(core);
  }

  /** Plays the run with this number, and returns it if it fails. */
  tryRun(run: number): World | undefined {
    const { world, original } = this.attempt(run);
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

  private attempt(run: number): Attempt {
    return attempt(this.subject, this.seed, run, { hopelessOpenMax: this.widest?.open ?? 0 });
  }

  /** The shortest of the failing run with this number and the next few that fail in the same way, all shrunk. */
  private shortest(first: World, firstRun: number, runs: number): World {
    let [best, failures] = [smallest(first), 0];
    for (let run = firstRun + 1; run < Math.min(runs, firstRun + MORE_RUNS); run++) {
      if (best.steps.length <= SHORT_STEPS_MAX || failures === MORE_FAILURES) break;
      const { world } = this.attempt(run);
      if (!first.broken!.isSameAs(world.broken)) continue;
      failures++;
      const other = smallest(world);
      if (other.steps.length < best.steps.length) best = other;
    }
    return best;
  }
}

/**
 * Builds the checks with the verb `explain` for gossip (lab 07). For each of two faults, the learner writes a schedule
 * (a list of steps) after which a certain node lacks an entry. That node is chosen at random for each learner. Nodes
 * without the fault, or with the other fault, must store every entry after the same steps, so one schedule never
 * answers both questions.
 */
import type { Check } from '#checkpoint';
import { witnessing, type Played, type Task } from '../checks/answering.ts';
import { recordingOf } from './recording.ts';
import type { Event, WorldRun } from './run.ts';
import { keptSchedules, readSchedule } from './schedules.ts';
import { BETWEEN, type Name, type Step } from './step.ts';
import { concerns, traceOf } from './trace.ts';
import { THREE_NODES, playThreeNodes, type PlantedFaults } from './three-nodes.ts';
import { linesOf, listText } from './describe-event.ts';

interface Asked {
  readonly fault: string;
  /** The only node that must lack an entry at the end. */
  readonly lacks: Name;
  /** The node that writes nothing. */
  readonly silent: Name;
  /**
   * Whether the question is that of the first release: any node may lack an entry, and the schedule may also expose the
   * other fault.
   */
  readonly isAnyHarm: boolean;
}

interface Explaining extends Task {
  /** Two faults. For each, there is a schedule that exposes it and not the other. */
  readonly faults: PlantedFaults;
  readonly stepsMax: number;
}

/** Returns the entries that each node lacks at the end. */
const lackingIn = ({ names, written, end }: WorldRun) =>
  names.flatMap((node) =>
    Object.keys(written)
      .filter((entry) => !end[node]!.held.includes(entry))
      .map((entry) => ({ node, entry })),
  );

/**
 * Returns a trace of how entries reached one node. If the node lacks entries, the trace covers the whole run. Otherwise
 * it ends when the node first delivers an entry whose message was lost, delayed or duplicated, or else at the node's
 * last delivery.
 */
const traceAbout = (run: WorldRun, node: string, lacking: readonly string[]) => {
  // The trace leaves out the steps, because they are printed above it.
  const begun = run.events.slice(run.events.findIndex(({ on }) => on === 'step'));
  const events = begun.filter(({ on }) => on !== 'step');
  const isNear = concerns(node, Object.keys(run.written), run);
  const shown = new Set(events.filter(isNear));
  const matters = (event: Event): boolean => shown.has(event);
  if (lacking.length > 0) {
    const closing = { text: `${node} lacks ${listText(lacking)}`, bad: true, mark: 'at the end' };
    return traceOf(run, undefined, matters, closing);
  }
  const missed = events.flatMap((event) =>
    event.on === 'say' && event.to === node && event.fate !== 'arrives' ? event.said.entries : [],
  );
  const taken = events.filter((event) => event.on === 'deliver' && event.node === node);
  const late = taken.find((event) => event.on === 'deliver' && missed.includes(event.entry));
  const mark = late ? `${node} gets it after all` : `${node} has everything`;
  const lines = traceOf(run, late ?? taken.at(-1), matters);
  return lines.map((line) => (line.bad ? { ...line, mark } : line));
};

const playedIn = (run: WorldRun, lacks: Name): Played => {
  const lacking = lackingIn(run);
  const node = lacking[0]?.node ?? lacks;
  const entries = lacking.filter((each) => each.node === node).map(({ entry }) => entry);
  return {
    harms: lacking.map((each) => `${each.node} lacks ${each.entry}`),
    outcome: `every node stores ${listText(Object.keys(run.written))}`,
    trace: traceAbout(run, node, entries),
    events: linesOf(run.events),
  };
};

/** Makes a check in which the learner writes a schedule that shows each fault. */
export const explaining = ({ faults, stepsMax, ...task }: Explaining): Check => {
  const names = Object.keys(faults);
  const others = (fault: string): readonly string[] => names.filter((each) => each !== fault);
  const runOf = (steps: readonly Step[], fault?: string): WorldRun =>
    playThreeNodes(steps, () => (fault === undefined ? {} : faults[fault]!.layers));
  return witnessing<Asked, readonly Step[]>({
    ...task,
    verb: 'explain',
    symbol: 'explain',
    subjects: 'nodes',
    draw: ({ own, isEarlier = false }) =>
      names.map((fault) => {
        const [lacks, silent] = own.shuffle(THREE_NODES) as [Name, Name];
        return { fault, lacks, silent, isAnyHarm: isEarlier };
      }),
    argumentsOf: ({ fault, lacks, silent }) => [fault, { lacks, silent }],
    nameOf: ({ fault }) => fault,
    read: ({ fault }, answer) => readSchedule(answer, THREE_NODES, stepsMax, fault),
    kept: keptSchedules(THREE_NODES),
    faultsOf: ({ fault, isAnyHarm }) => ({ shown: fault, hidden: isAnyHarm ? [] : others(fault) }),
    play: ({ lacks }, steps, fault) => playedIn(runOf(steps, fault), lacks),
    byHand: {
      verbs: ['write', 'wait', ...BETWEEN],
      examples: 'lose ann ben, late ann ben, wait 30',
      stepsMax,
      record: (_, steps, fault) => recordingOf(runOf(steps, fault)),
    },
    wish: ({ lacks, silent, isAnyHarm }) =>
      isAnyHarm
        ? { text: 'a node lacks an entry at the end', isMet: () => true }
        : {
            text: `only ${lacks} lacks an entry at the end, and ${silent} writes nothing`,
            isMet: (harms, steps) =>
              harms.every((harm) => harm.startsWith(`${lacks} `)) &&
              !steps.includes(`write ${silent}`),
          },
    question: ({ fault, lacks, silent, isAnyHarm }) => ({
      lines: [
        `${fault}: each node ${faults[fault]!.does}.`,
        `Write at most ${stepsMax} steps after which ${isAnyHarm ? 'a node' : `only ${lacks}`} lacks an entry.`,
        ...(isAnyHarm ? [] : [`In these steps ${silent} writes nothing.`]),
        `After the same steps, nodes without a fault store every entry${isAnyHarm ? '' : `, and so do nodes with ${others(fault).join()}`}.`,
      ],
    }),
    proves: `${names.length} schedules, each played on correct nodes and on two kinds of wrong ones`,
  });
};

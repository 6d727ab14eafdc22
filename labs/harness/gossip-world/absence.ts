/**
 * Diagnoses why an entry never reached a node in a simulated run of lab 07 (gossip sync). The search goes backwards
 * from the entry, through the messages that were sent and received and the nodes' logs. Each reason has its own
 * diagnosis, because each points to a different function.
 */
import { isPulling } from '#reference/picture/fault.ts';
import type { Diagnosed } from './diagnosis.ts';
import { arrivalsAt, hasCome, whyNotOnArrival, type Why } from './arrival.ts';
import { whyAfterOldAnswer } from './overlap.ts';
import { sendOf, type Entry, type Event, type WorldRun } from './run.ts';
import { listText } from './describe-event.ts';

/** A request for an entry, and its index among the events. */
interface Asked {
  readonly index: number;
  readonly to: string;
}

/** Why a node stopped asking for an entry, although all its requests were lost. */
const whyNotAgain = ({ events, end }: WorldRun, node: string, asked: readonly Asked[]): Why => {
  const last = asked.at(-1)!;
  /** The peers that left the node in these events. */
  const leftIn = (some: readonly Event[]): readonly string[] =>
    some.flatMap((event) => {
      const [verb, ...pair] = event.on === 'step' ? event.step.split(' ') : [];
      return verb === 'part' && pair.includes(node) ? pair.filter((name) => name !== node) : [];
    });
  if (leftIn(events.slice(0, last.index)).includes(last.to)) {
    return {
      diagnosis: 'asks-who-is-gone',
      because: `${node} asks ${last.to}, who has left, and no listener that has it`,
    };
  }
  const since = events.slice(last.index);
  const gone = leftIn(since);
  if (gone.length > 0 && (end[node]?.waiting ?? 0) === 0) {
    return {
      diagnosis: 'leaving-empties-the-room',
      because: `the entry that waited for it at ${node} was gone after ${gone[0]} had left`,
    };
  }
  const hasFired = since.some(
    (event) => event.on === 'timer' && event.node === node && event.timer === 'ask',
  );
  if (hasFired) {
    return {
      diagnosis: 'rings-without-asking',
      because: `the request for it was lost; the timer \`ask\` ran out at ${node}, and nobody was asked again`,
    };
  }
  return asked.length > 1
    ? {
        diagnosis: 'stops-asking',
        because: `${asked.length} requests for it were lost; after the last one the timer \`ask\` never ran out at ${node}`,
      }
    : {
        diagnosis: 'asks-once',
        because: `the request for it was lost, and the timer \`ask\` never ran out at ${node}`,
      };
};

/**
 * Why a node did not get an entry by requesting its id, although the node received another entry that depends on it.
 */
const whyNotById = (run: WorldRun, node: string, entry: Entry): Why => {
  const { events, written, end } = run;
  const asked = events.flatMap((event, index) => {
    const isRequest = event.on === 'say' && event.node === node && event.said.type === 'request';
    return isRequest && event.said.ids.includes(entry) ? [{ ...event, index }] : [];
  });
  if (asked.length > 0 && asked.every(({ fate }) => fate === 'is lost')) {
    return whyNotAgain(run, node, asked);
  }
  if (asked.length > 0) {
    return {
      diagnosis: 'request-unanswered',
      because: `${node} asked for it by id, and nobody sent it`,
    };
  }
  const resting = arrivalsAt(run, node)
    .flatMap(({ entries }) => entries)
    .find((each) => written[each]?.links.includes(entry));
  if (resting === undefined) return undefined;
  if ((end[node]?.waiting ?? 0) > 0) {
    return {
      diagnosis: 'waits-without-asking',
      because: `${resting} came and depends on it: ${node} keeps ${resting} waiting, and never asked for ${entry}`,
    };
  }
  return {
    diagnosis: 'drops-what-waits',
    because: `${resting} came and depends on it: ${node} neither kept ${resting} nor asked for ${entry}`,
  };
};

/** Why no pull brought the entry. */
const whyNotByPull = (run: WorldRun, node: string, entry: Entry): Why => {
  const { events, written } = run;
  const { author, sequence } = written[entry]!;
  const covers = (range: string): boolean => isPulling({ ranges: [range] }, { author, sequence });
  const claimed = events.findLastIndex((event) => {
    if (event.on !== 'hear' || event.node !== node) return false;
    const { type, clock } = sendOf(events, event).said;
    return type === 'digest' && (clock?.[author] ?? 0) >= sequence;
  });
  if (claimed < 0) {
    return {
      diagnosis: 'never-compares-notes',
      because: `no digest that shows ${entry} reached ${node}, so the lost push was never repaired`,
    };
  }
  const pulls = events.flatMap((event, index) =>
    event.on === 'say' && event.node === node && event.said.type === 'pull-request'
      ? [{ index, fate: event.fate, ranges: event.said.ranges ?? [], nonce: event.said.nonce }]
      : [],
  );
  const asked = pulls.filter(({ ranges }) => ranges.some(covers));
  if (asked.length === 0) {
    const what =
      pulls.length > 0 ? 'none of its pulls asks for that entry' : 'sent no pull-request';
    return {
      diagnosis: 'behind-and-silent',
      because: `${node} received a digest that shows ${entry}, and ${what}`,
    };
  }
  const allLost = asked.every(({ fate }) => fate === 'is lost');
  if (allLost && asked.every(({ index }) => index < claimed)) {
    return {
      diagnosis: 'pulls-once',
      because: `the pull-request of ${node} was lost, and after the next digest ${node} did not pull again`,
    };
  }
  const answers = events
    .slice(asked[0]!.index)
    .flatMap((event) =>
      event.on === 'say' && event.to === node && event.said.type === 'pull-response' ? [event] : [],
    );
  if (answers.length === 0 && allLost) {
    return {
      diagnosis: 'never-compares-notes',
      because: `the pull-request of ${node} was lost, and no further digest reached ${node}`,
    };
  }
  if (answers.length === 0) {
    return {
      diagnosis: 'pull-unanswered',
      because: `${node} sent a pull-request for it, and got no pull-response`,
    };
  }
  const { said, node: peer } = answers.at(-1)!;
  if (said.done !== true) {
    return {
      diagnosis: 'never-says-done',
      because: `no pull-response of ${peer} is \`done\`, so ${node} waits for more pieces`,
    };
  }
  const last = asked.at(-1)!;
  if (said.entries.length === 0 || (!said.truncated && said.nonce === last.nonce)) {
    return {
      diagnosis: 'serves-a-part',
      because: `${node} pulled it, and the last pull-response of ${peer} has ${listText(said.entries)}, with \`truncated: ${said.truncated}\``,
    };
  }
  const range = last.ranges.find(covers)!;
  const first = `${author}#${range.split(/ |\.\./)[1]}`;
  const wasHeld = events
    .slice(0, last.index)
    .some((event) => event.on === 'deliver' && event.node === node && event.entry === first);
  // The same nonce once more is the old request, repeated by the node that got the response.
  const isNew = asked.filter(({ nonce }) => nonce === last.nonce).length === 1;
  if (wasHeld && isNew) {
    return {
      diagnosis: 'asks-for-what-it-has',
      because: `${node} asked for ${range} although it stored ${first}, and got the same entries again`,
    };
  }
  return {
    diagnosis: 'stopped-halfway',
    because: `a pull-response brought a part of what ${node} lacks, and ${node} did not pull the rest`,
  };
};

/** Why an entry did not come to a node that everybody could reach in the end. */
export const whyMissing = (run: WorldRun, node: string, entry: Entry): Diagnosed => {
  const why =
    whyNotOnArrival(run, node, entry) ??
    whyNotById(run, node, entry) ??
    whyNotByPull(run, node, entry);
  return {
    headline: hasCome(run, node, entry)
      ? `${node} never delivers ${entry}`
      : `${entry} never reaches ${node}`,
    saw: `at the end ${node} stores ${listText(run.end[node]?.held ?? [])}`,
    expected: `${node} stores ${entry} too`,
    ...(whyAfterOldAnswer(run, node, entry, why) ?? why!),
  };
};

/**
 * What never happened: why an entry did not reach a node that could have had it. The search goes backwards
 * from the entry, through what was sent, received and logged. Each reason has its own diagnosis, because each leads
 * to another function.
 */
import type { Diagnosed } from './diagnosis.ts';
import { arrivalsAt, hasCome, whyNotOnArrival, type Why } from './arrival.ts';
import { sendOf, type Entry, type WorldRun } from './run.ts';
import { listText } from './describe-event.ts';

/** Why a node did not get by request an entry that a received one depends on. */
const whyNotByName = (run: WorldRun, node: string, entry: Entry): Why => {
  const { events, written, end } = run;
  const asked = events.flatMap((event, index) => {
    const isRequest = event.on === 'say' && event.node === node && event.said.type === 'request';
    return isRequest && event.said.ids.includes(entry) ? [{ index, fate: event.fate }] : [];
  });
  if (asked.length > 0 && asked.every(({ fate }) => fate === 'is lost')) {
    const hasLeft = events.some(
      (event, index) =>
        index > asked.at(-1)!.index &&
        event.on === 'step' &&
        event.step.startsWith('part') &&
        event.step.split(' ').includes(node),
    );
    if (hasLeft) {
      return (end[node]?.waiting ?? 0) === 0
        ? {
            diagnosis: 'leaving-empties-the-room',
            because: `what waits for it at ${node} was gone when another peer had left`,
          }
        : {
            diagnosis: 'forgets-who-stays',
            because: `another peer left ${node}, and after that ${node} asked nobody for it`,
          };
    }
    const hasFired = events.some(
      (event, index) =>
        index > asked.at(-1)!.index &&
        event.on === 'timer' &&
        event.node === node &&
        event.timer === 'ask',
    );
    return hasFired
      ? {
          diagnosis: 'rings-without-asking',
          because: `the question for it was lost; the timer \`ask\` ran out at ${node}, and nobody was asked again`,
        }
      : {
          diagnosis: 'asks-once',
          because: `the question for it was lost, and ${node} did not ask again`,
        };
  }
  if (asked.length > 0) {
    return {
      diagnosis: 'request-unanswered',
      because: `${node} asked for it by name, and nobody sent it`,
    };
  }
  const resting = arrivalsAt(run, node)
    .flatMap(({ entries }) => entries)
    .find((each) => written[each]?.links.includes(entry));
  if (resting === undefined) return undefined;
  if ((end[node]?.waiting ?? 0) > 0) {
    return {
      diagnosis: 'waits-without-asking',
      because: `${resting} came and names it: ${node} keeps that waiting, and never asked for ${entry}`,
    };
  }
  return {
    diagnosis: 'drops-what-waits',
    because: `${resting} came and names it: ${node} neither kept that nor asked for ${entry}`,
  };
};

/** Finds a peer that had the entry and stayed linked with the node, but did not send it after a third one had left. */
const whyNotSent = ({ events, names }: WorldRun, node: string, entry: Entry): Why => {
  const forgetful = names.find((name) => {
    const since = events.findIndex(
      (event) => event.on === 'store' && event.node === name && event.entry === entry,
    );
    const steps = events.flatMap((event, at) =>
      event.on === 'step' && at < since ? [event.step.split(' ')] : [],
    );
    const isPart = ([verb, ...pair]: string[]) => verb === 'part' && pair.includes(name);
    const isLinked = !steps.some((step) => isPart(step) && step.includes(node));
    const isSent = events.some(
      (event) => event.on === 'say' && event.node === name && event.said.entries.includes(entry),
    );
    return since >= 0 && name !== node && isLinked && !isSent && steps.some(isPart);
  });
  return forgetful === undefined
    ? undefined
    : {
        diagnosis: 'forgets-who-stays',
        because: `another peer had left ${forgetful}, and after that ${forgetful} told ${node} nothing new`,
      };
};

/** Why no pull brought it. */
const whyNotByPull = (run: WorldRun, node: string, entry: Entry): Why => {
  const { events, written } = run;
  const { author, sequence } = written[entry]!;
  const covers = (range: string): boolean => {
    const [name, from, to] = range.split(/ |\.\./);
    return name === author && Number(from) <= sequence && sequence <= Number(to);
  };
  const claimed = events.findLastIndex((event) => {
    if (event.on !== 'hear' || event.node !== node) return false;
    const { type, clock } = sendOf(events, event).said;
    return type === 'digest' && (clock?.[author] ?? 0) >= sequence;
  });
  if (claimed < 0) {
    return (
      whyNotSent(run, node, entry) ?? {
        diagnosis: 'never-compares-notes',
        because: `nobody told ${node} in a digest what they hold; what a push lost stays lost`,
      }
    );
  }
  const pulls = events.flatMap((event, index) =>
    event.on === 'say' && event.node === node && event.said.type === 'pull-request'
      ? [{ index, fate: event.fate, ranges: event.said.ranges ?? [], nonce: event.said.nonce }]
      : [],
  );
  const asked = pulls.filter(({ ranges }) => ranges.some(covers));
  if (asked.length === 0) {
    return pulls.length > 0
      ? {
          diagnosis: 'compares-and-asks-not',
          because: `${node} heard a digest that shows it behind, and never asked for what it lacks`,
        }
      : {
          diagnosis: 'behind-and-silent',
          because: `${node} heard a digest that shows it behind, and never asked`,
        };
  }
  const allLost = asked.every(({ fate }) => fate === 'is lost');
  if (allLost && asked.every(({ index }) => index < claimed)) {
    return {
      diagnosis: 'pulls-once',
      because: `${node} asked, this message was lost, and ${node} did not ask again`,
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
      because: `${node} asked, this message was lost, and nobody told ${node} again what they hold`,
    };
  }
  if (answers.length === 0) {
    return {
      diagnosis: 'pull-unanswered',
      because: `${node} asked for what it lacks, and nobody answered`,
    };
  }
  const { said, node: peer } = answers.at(-1)!;
  if (said.done !== true) {
    return {
      diagnosis: 'never-says-done',
      because: `no answer of ${peer} says \`done\`, so ${node} waits for more pieces and asks no further`,
    };
  }
  if (said.entries.length === 0) {
    return {
      diagnosis: 'answers-with-nothing',
      because: `the answer to ${node} is empty, although who gave it had claimed to hold the entry`,
    };
  }
  const last = asked.at(-1)!;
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
      because: `${node} asked for ${range} while it held ${first}, and got again what it held already`,
    };
  }
  return {
    diagnosis: 'stopped-halfway',
    because: `an answer brought a part of what ${node} lacks, and it did not ask for the rest`,
  };
};

/** Why an entry did not come to a node that everybody could reach in the end. */
export const whyMissing = (run: WorldRun, node: string, entry: Entry): Diagnosed => {
  const why =
    whyNotOnArrival(run, node, entry) ??
    whyNotByName(run, node, entry) ??
    whyNotByPull(run, node, entry);
  return {
    headline: hasCome(run, node, entry)
      ? `${node} never takes ${entry}`
      : `${entry} never reaches ${node}`,
    saw: `at rest ${node} holds ${listText(run.end[node]?.held ?? [])}`,
    expected: `it holds ${entry} as well`,
    ...why!,
  };
};

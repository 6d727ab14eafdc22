/**
 * Checks 08.5 and 08.6 of lab 08 (pull protocol): `unseen` must answer a peer's Bloom filter with the entries that the
 * peer lacks, parents first. 08.6 adds false positives.
 */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import { entryOf, saltOf, type Entry } from '#given/lab-08-pull-protocol';
import { named } from '#labs/harness/checks/calling.ts';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { functionsOf } from '../parts.ts';
import { filterOf, short, thousands } from './ids.ts';
import {
  entriesIn,
  filterIn,
  hiddenIn,
  missingIn,
  smallerLogs,
  type Asked,
  type Item,
} from './logs.ts';
import { HAS } from './lookups.ts';
import {
  EARLIER,
  plainRequests,
  requestsWithFalsePositives,
  sharedRequests,
  type Request,
} from './requests.ts';
import { remembers, sharedMemory, sideEffectOf, watch, type Watched } from './side-effects.ts';

/** An entry of the answer: its id, and whether its other fields are as in the log. */
type Sent = readonly [id: string, isIntact: boolean];

interface Answer extends Watched<readonly Sent[]> {
  /** Whether the same mistake also occurs without any false positive. */
  readonly isWrongAnyway?: boolean;
}

/** The answer, or `endless` if the call was stopped because it read `links` too often. */
export type Seen = Answer | 'endless';

/**
 * The limit for reads of `links`. It is many times what a slow algorithm needs for a log of `COUNTED_MAX` entries.
 * Longer logs have no such limit.
 */
const LOOKS_MAX = 300_000;
const COUNTED_MAX = 60;
const [ANOTHER, ANOTHER_SALT] = [entryOf('zoe#1', [], 1), saltOf('another call')];
const ENDLESS = new Error('unseen looks at links too often');

/** A log that counts how often `links` is read. */
const counting = (log: readonly Entry[]): Entry[] => {
  if (log.length > COUNTED_MAX) return [...log];
  let looks = 0;
  return log.map(({ id, links, bytes }): Entry => {
    return {
      id,
      bytes,
      get links() {
        looks += 1;
        if (looks > LOOKS_MAX) throw ENDLESS;
        return links;
      },
    };
  });
};

/** Calls `unseen`, and stops it if it looks at the same entries without end. */
const answerTo = (parts: Parts, asked: Request): Seen => {
  const { unseen } = functionsOf(parts);
  const [log, filter] = [counting(entriesIn(asked)), filterIn(asked)];
  const empty = filterOf([], asked.shape, asked.salt);
  const restOf = ({ links, bytes }: Entry): string => JSON.stringify([links, bytes]);
  const rests = new Map(entriesIn(asked).map((entry) => [entry.id, restOf(entry)]));
  const { earlier } = asked;
  if (earlier) {
    const [list, same] = asked.isShared ? [log, filter] : [[...entriesIn(asked)], filterIn(asked)];
    const later = list.splice(earlier === 'log' ? -1 : earlier === 'empty' ? 0 : list.length);
    const full = { ...empty, data: empty.data.map(() => 0xff) };
    const salt = filterIn({ ...asked, salt: ANOTHER_SALT });
    named('unseen, before', () =>
      unseen(list, { filter: empty, full, salt, log: same, empty: same }[earlier]),
    );
    list.push(...later);
  }
  try {
    return watch(asked, {
      given: [log, filter.data],
      call: () => named('unseen', () => unseen(log, filter)),
      copy: (sent) => sent.map((entry): Sent => [entry.id, restOf(entry) === rests.get(entry.id)]),
      callAgain: () => unseen([ANOTHER], { ...empty, salt: ANOTHER_SALT }),
    });
  } catch (error) {
    if (error !== ENDLESS) throw error;
    return 'endless';
  }
};

const askedText = ({ items, earlier }: Request): string => {
  const held = items.filter(({ isHeld }) => isHeld).length;
  const before = earlier ? `; the call before had ${EARLIER[earlier]}` : '';
  return `you have ${counted(items.length, 'entry', 'entries')}; the peer has ${held} of them, and sends its filter${before}`;
};

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'saw' | 'expected' | 'because'> & {
  /** The entry that the mistake is about. */
  readonly item: Item;
};

/** Finds an entry that is sent before one of its parents. */
const tooEarly = ({ items }: Asked, sent: readonly string[]): Mistake | undefined => {
  const itemOf = new Map(items.map((item) => [item.id, item]));
  const placeOf = new Map(sent.map((id, place) => [id, place]));
  for (const [place, id] of sent.entries()) {
    const item = itemOf.get(id)!;
    const cause = item.links
      .map((link) => itemOf.get(link)!)
      .find((each) => !each.isHeld && (placeOf.get(each.id) ?? -1) > place);
    if (!cause) continue;
    return {
      item,
      diagnosis: 'effect-before-cause',
      headline: `You send ${item.name} before its parent ${cause.name}`,
      saw: `${item.name}, and later ${cause.name}`,
      expected: `${cause.name} before ${item.name}`,
      because: 'a node can store an entry only if it has all parents of the entry',
    };
  }
  return undefined;
};

const sentTwice = ({ items }: Asked, sent: readonly string[]): Mistake | undefined => {
  const twice =
    new Set(sent).size < sent.length &&
    items.find(({ id }) => sent.indexOf(id) !== sent.lastIndexOf(id));
  if (twice) {
    return {
      item: twice,
      diagnosis: 'sends-twice',
      headline: `You send ${twice.name} twice`,
      saw: `${twice.name} is in the answer ${sent.filter((id) => id === twice.id).length} times`,
      expected: 'each entry once',
      because: 'each copy costs bytes and brings nothing',
    };
  }
  return undefined;
};

/** Finds an entry that is sent although the peer has it, or that should be sent and is not. */
const wrongEntry = (asked: Asked, sent: readonly string[]): Mistake | undefined => {
  const { items } = asked;
  const missing = missingIn(asked);
  const hidden = hiddenIn(asked);
  const isSent = new Set(sent);
  const held = items.find(({ id, isHeld }) => isHeld && isSent.has(id));
  if (held) {
    return {
      item: held,
      diagnosis: 'sends-what-the-peer-has',
      headline: `You send ${held.name}, and the peer has it already`,
      saw: `${held.name} is in the answer`,
      expected: 'only entries that the peer lacks',
      because:
        'the filter has this entry and all its ancestors, so nothing shows that it is missing',
    };
  }
  const left = items.find(({ id }) => missing.has(id) && !isSent.has(id));
  if (!left) return undefined;
  if (!hidden.has(left.id)) {
    return {
      item: left,
      diagnosis: 'leaves-an-entry-out',
      headline: `The peer lacks ${left.name}, and you do not send it`,
      saw: `${left.name} is not in the answer, which has ${counted(sent.length, 'entry', 'entries')}`,
      expected: 'every entry that the filter shows to be missing',
      because: 'the filter does not have this id, and a filter has no false negatives',
    };
  }
  const cause = items.find(({ id }) => left.links.includes(id) && missing.has(id))!;
  const above = items.find(({ id, links }) => links.includes(left.id) && sent.includes(id));
  return {
    item: left,
    diagnosis: 'leaves-a-hole',
    headline: above
      ? `You send ${above.name} without its parent ${left.name}`
      : `The peer lacks ${left.name}, and you do not send it`,
    saw: `${left.name} is not in the answer; it is a false positive of the filter`,
    expected: `${left.name} is sent after ${cause.name}`,
    because: `${cause.name} is a parent of ${left.name}: a node that lacks ${cause.name} cannot have ${left.name}`,
  };
};

/** Says for each shown entry whether the peer has it, and whether it was sent. */
const linesOf = (
  asked: Asked,
  sent: readonly string[],
  shown: readonly Item[],
): readonly TraceLine[] => {
  const { items } = asked;
  const hidden = hiddenIn(asked);
  return shown.map(({ name, id, links, isHeld }) => {
    const index = sent.indexOf(id);
    const parents = links.map((link) => items.find((item) => item.id === link)!.name);
    const after = parents.length > 3 ? `${parents.length} parents` : parents.join(' ');
    const state = isHeld
      ? 'the peer has it'
      : hidden.has(id)
        ? 'missing, a false positive'
        : 'missing';
    const text = `${name}${after && ` (after ${after})`}: ${state}; ${index < 0 ? 'not sent' : `sent as number ${index + 1}`}`;
    return { text };
  });
};

/** The most lines in a trace about one entry, which shows its parents, the entry itself, and its children. */
const LINES_MAX = 7;

const traceOf = (asked: Asked, sent: readonly string[], about: Item): readonly TraceLine[] => {
  const { items } = asked;
  const near = items.filter(
    ({ id, links }) =>
      items.length <= LINES_MAX ||
      id === about.id ||
      about.links.includes(id) ||
      links.includes(about.id),
  );
  const first = Math.max(0, near.indexOf(about) + 1 - LINES_MAX);
  const shown = near.slice(first, first + LINES_MAX);
  return linesOf(asked, sent, shown).map((line, index) =>
    shown[index] === about ? { ...line, bad: true, mark: 'here' } : line,
  );
};

export const wrongAnswer = (asked: Asked, answer: readonly Sent[]): Located | undefined => {
  const sent = answer.map(([id]) => id);
  const entry = wrongEntry(asked, sent);
  const [strange] = answer.find(([, isIntact]) => !isIntact) ?? [];
  if (!entry && strange !== undefined) {
    const item = asked.items.find(({ id }) => id === strange);
    return {
      entry: item?.name,
      diagnosis: 'sends-something-else',
      headline: 'The answer has an entry that is not in the log',
      saw: item
        ? `${item.name} with other links or bytes`
        : `an entry with the id ${short(strange)}`,
      expected: 'entries of the log, with all their fields',
      because: 'an answer can only contain what you have',
    };
  }
  const mistake = entry ?? sentTwice(asked, sent) ?? tooEarly(asked, sent);
  if (!mistake) return undefined;
  const { item, ...finding } = mistake;
  return { ...finding, entry: item.name, trace: traceOf(asked, sent, item) };
};

const judge = (asked: Request, seen: Seen): Finding | undefined => {
  const [input, call] = [askedText(asked), 'unseen'];
  if (seen === 'endless') {
    return {
      diagnosis: 'looks-again-and-again',
      headline: 'You look at the same entries again and again',
      input,
      saw: `links is read more than ${thousands(LOOKS_MAX)} times`,
      expected: 'a few looks at each entry',
      because:
        'very many paths lead from an entry to an ancestor; remember what you know of each entry',
    };
  }
  if (seen.sideEffect) return { ...sideEffectOf(call, seen.sideEffect, input), call };
  const finding = withoutLocation(wrongAnswer(asked, seen.result));
  return finding && { ...finding, ...(asked.earlier && remembers(call)), input, call };
};

/** Mistakes of an answer that has the right ids. */
const OF_THE_FORM = ['sends-something-else', 'sends-twice', 'effect-before-cause'];

/** A request with the same right answer, in which no entry of that answer is a false positive. */
const withoutFalsePositives = (asked: Request): Request => {
  const missing = missingIn(asked);
  const items = asked.items.map((item) => ({ ...item, isHeld: !missing.has(item.id) }));
  return { ...asked, items, others: [], shape: { bits: 65_536, hashes: 8 } };
};

/**
 * Observes an input of 08.6. After a failure, it tries the same request without false positives, because a mistake in
 * `OF_THE_FORM` or a truncated long answer may also occur there. Each call gets a new copy of the learner's code.
 */
const observeHoles = (parts: Parts, asked: Request, _?: unknown, load = () => parts): Seen => {
  const seen = answerTo(load(), asked);
  const finding = judge(asked, seen);
  if (!finding || seen === 'endless') return seen;
  const isWrongAnyway = passesQuietly(() => {
    const plain = withoutFalsePositives(asked);
    const answer = answerTo(load(), plain);
    return OF_THE_FORM.includes(finding.diagnosis)
      ? judge(plain, answer)?.diagnosis === finding.diagnosis
      : asked.items.length > COUNTED_MAX && JSON.stringify(answer) === JSON.stringify(seen);
  });
  return { ...seen, isWrongAnyway };
};

/** Shows all of a short log, and of a long one only the lines around the mistake. */
const describe = (asked: Request, seen: Seen): readonly TraceLine[] => {
  if (seen === 'endless') return [];
  if (asked.items.length > COUNTED_MAX) return wrongAnswer(asked, seen.result)?.trace ?? [];
  const sent = seen.result.map(([id]) => id);
  return linesOf(asked, sent, asked.items);
};

const common = {
  place: { file: 'pull.ts', symbol: 'unseen' },
  uses: [HAS],
  judge,
  describe,
  smaller: (asked: Request) => (asked.earlier ? [] : smallerLogs(asked)),
  inputText: askedText,
} as const;

const missingCheck: Check = check({
  ...common,
  id: '08.5',
  law: 'An answer has what the peer lacks, and parents come first',
  points: 12,
  after: ['08.3'],
  inputs: ({ random }) => plainRequests(random),
  observe: answerTo,
  proves: (count) => `${count} logs, and a peer with a part of each`,
});

const holeCheck: Check = check({
  ...common,
  id: '08.6',
  law: 'If an entry is missing, all its descendants are missing too',
  points: 12,
  after: ['08.5'],
  inputs: ({ random }) => requestsWithFalsePositives(random),
  observe: observeHoles,
  causes: ({ observation }) =>
    observation !== 'endless' && observation?.isWrongAnyway ? [{ check: '08.5' }] : [],
  probes: [sharedMemory('unseen', sharedRequests)],
  proves: (count) => `${count} logs, with false positives among the descendants of missing entries`,
});

export const sendingChecks: readonly Check[] = [missingCheck, holeCheck];

/** 08.5 and 08.6: the entries that an answer must have, and their order. */
import { check, type Check, type Finding, type Parts, type TraceLine } from '#checkpoint';
import type { Entry } from '#given/lab-08-pull-protocol';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { short, thousands } from './ids.ts';
import {
  askedWith,
  drawChain,
  drawJoint,
  drawLadder,
  drawLog,
  entriesIn,
  filterIn,
  hasDeepHole,
  hiddenIn,
  missingIn,
  type Asked,
  type Item,
} from './logs.ts';

interface Seen {
  /** Ids. */
  readonly sent: readonly string[];
  /** It was stopped, because it looked at links too often. */
  readonly isEndless: boolean;
}

/** Many times what a slow way through the longest log takes. */
const LOOKS_MAX = 300_000;
const ENDLESS = new Error('unseen looks at links too often');

/** A log that cannot be changed, and that counts the looks at its links. */
const watched = (log: readonly Entry[]): readonly Entry[] => {
  let looks = 0;
  const entries = log.map(({ id, links, bytes }): Entry => {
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
  return Object.freeze(entries);
};

/** Calls `unseen`, and stops it if it looks at the same entries without end. */
const observe = (parts: Parts, asked: Asked): Seen => {
  try {
    const entries = functionsOf(parts).unseen(watched(entriesIn(asked)), filterIn(asked));
    return { sent: entries.map(({ id }) => id), isEndless: false };
  } catch (error) {
    if (error !== ENDLESS) throw error;
    return { sent: [], isEndless: true };
  }
};

const askedText = ({ items }: Asked): string => {
  const held = items.filter(({ isHeld }) => isHeld).length;
  return `you have ${counted(items.length, 'entry', 'entries')}; the peer has ${held} of them, and sends its filter`;
};

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'saw' | 'expected' | 'because'> & {
  /** The entry that it is about. */
  readonly item: Item;
};

/** An entry that is sent before one that it needs, if there is one. */
const tooEarly = ({ items }: Asked, sent: readonly string[]): Mistake | undefined => {
  const itemOf = new Map(items.map((item) => [item.id, item]));
  for (const [place, id] of sent.entries()) {
    const item = itemOf.get(id)!;
    const cause = item.links
      .map((link) => itemOf.get(link)!)
      .find((each) => !each.isHeld && sent.indexOf(each.id) > place);
    if (!cause) continue;
    return {
      item,
      diagnosis: 'effect-before-cause',
      headline: `You send ${item.name} before ${cause.name}, which it needs`,
      saw: `${item.name}, and later ${cause.name}`,
      expected: `${cause.name} before ${item.name}`,
      because: 'a node can store an entry only if it has all that the entry names',
    };
  }
  return undefined;
};

const mistakeIn = (asked: Asked, sent: readonly string[]): Mistake | undefined => {
  const { items } = asked;
  const missing = missingIn(asked);
  const hidden = hiddenIn(asked);
  const held = items.find(({ id, isHeld }) => isHeld && sent.includes(id));
  if (held) {
    return {
      item: held,
      diagnosis: 'sends-what-the-peer-has',
      headline: `You send ${held.name}, and the peer has it already`,
      saw: `${held.name} is in the answer`,
      expected: 'only entries that the peer lacks',
      because: 'a filter never denies an id that was put in, so what it has can be left out',
    };
  }
  const twice = items.find(({ id }) => sent.indexOf(id) !== sent.lastIndexOf(id));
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
  const left = items.find(({ id }) => missing.has(id) && !sent.includes(id));
  if (!left) return tooEarly(asked, sent);
  if (!hidden.has(left.id)) {
    return {
      item: left,
      diagnosis: 'leaves-an-entry-out',
      headline: `The peer lacks ${left.name}, and you do not send it`,
      saw: `${left.name} is not in the answer`,
      expected: 'every entry that the filter shows to be missing',
      because: 'a filter never denies an id that was put in, so the peer surely lacks this one',
    };
  }
  const cause = items.find(({ id }) => left.links.includes(id) && missing.has(id))!;
  const above = items.find(({ id, links }) => links.includes(left.id) && sent.includes(id));
  return {
    item: left,
    diagnosis: 'leaves-a-hole',
    headline: above
      ? `You send ${above.name} without ${left.name}, which it needs`
      : `The peer lacks ${left.name}, and you do not send it`,
    saw: `${left.name} is not in the answer, because the filter seems to have it`,
    expected: `${left.name} is sent after ${cause.name}`,
    because: `${left.name} names ${cause.name}: a node that lacks ${cause.name} cannot have ${left.name}`,
  };
};

/** Lines around an entry: what it names, itself, and what names it. */
const LINES_MAX = 7;

const traceOf = (asked: Asked, sent: readonly string[], about: Item): readonly TraceLine[] => {
  const hidden = hiddenIn(asked);
  const near = asked.items.filter(
    ({ id, links }) => id === about.id || about.links.includes(id) || links.includes(about.id),
  );
  return near.slice(0, LINES_MAX).map(({ name, id, isHeld }): TraceLine => {
    const place = sent.indexOf(id);
    const state = isHeld
      ? 'the peer has it'
      : `the peer lacks it${hidden.has(id) ? ', the filter hides it' : ''}`;
    const text = `${name}: ${state}; ${place < 0 ? 'not sent' : `place ${place + 1} in the answer`}`;
    return { text, ...(id === about.id && { bad: true, mark: 'here' }) };
  });
};

const judge = (asked: Asked, { sent, isEndless }: Seen): Finding | undefined => {
  if (isEndless) {
    return {
      diagnosis: 'looks-again-and-again',
      headline: 'You look at the same entries again and again',
      input: askedText(asked),
      saw: `more than ${thousands(LOOKS_MAX)} looks at the links of ${asked.items.length} entries`,
      expected: 'a few looks at each entry',
      because:
        'very many ways lead from a new entry to an old one; remember what you know of each entry',
    };
  }
  const known = new Set(asked.items.map(({ id }) => id));
  const strange = sent.find((id) => !known.has(id));
  if (strange !== undefined) {
    return {
      diagnosis: 'sends-something-else',
      headline: 'The answer has an entry that is not in the log',
      input: askedText(asked),
      saw: `an entry with the id ${short(strange)}`,
      expected: 'entries of the log',
      because: 'an answer can only contain what you have',
    };
  }
  const mistake = mistakeIn(asked, sent);
  if (!mistake) return undefined;
  const { item, ...finding } = mistake;
  return { ...finding, input: askedText(asked), trace: traceOf(asked, sent, item) };
};

const common = {
  place: { file: 'pull.ts', symbol: 'unseen' },
  observe,
  judge,
  inputText: askedText,
} as const;

/** It hides next to nothing. */
const LARGE = { bits: 1_024, hashes: 8 };
/** It hides some entries of each log. */
const SMALL = { bits: 64, hashes: 2 };

const isPlain = (asked: Asked): boolean => hiddenIn(asked).size === 0;

/** An entry that surely is missing, because another one is, is hidden. */
const hasHole = (asked: Asked): boolean => {
  const missing = missingIn(asked);
  return [...hiddenIn(asked)].some((id) => missing.has(id));
};

/** Only the last entry is hidden. */
const hidesLast = (asked: Asked): boolean => {
  const hidden = hiddenIn(asked);
  return hidden.size === 1 && hidden.has(asked.items.at(-1)!.id);
};

/** A log of which the peer lacks a good part, also an entry that rests on another missing one. */
const drawWanted = (random: Random, length: number): readonly Item[] => {
  for (;;) {
    const items = drawLog(random, length);
    const missing = items.filter(({ isHeld }) => !isHeld);
    const ids = new Set(missing.map(({ id }) => id));
    const hasPair = missing.some(({ links }) => links.some((link) => ids.has(link)));
    if (hasPair && 4 * ids.size >= length && 4 * ids.size <= 3 * length) return items;
  }
};

const missingCheck: Check = check({
  ...common,
  id: '08.5',
  law: 'An answer has what the peer lacks, and parents come first',
  points: 12,
  after: ['08.3'],
  inputs: ({ random }): readonly Asked[] =>
    [
      drawChain(random, 3, 1),
      drawChain(random, 3, 0),
      drawChain(random, 3, 3),
      ...[6, 10, 20, 40, 40].map((length) => drawWanted(random, length)),
    ].map((items) => askedWith(random, items, LARGE, isPlain)),
  proves: (count) => `${count} logs, and a peer with a part of each`,
});

const holeCheck: Check = check({
  ...common,
  id: '08.6',
  law: 'If an entry is missing, all its descendants are missing too',
  points: 12,
  after: ['08.5'],
  inputs({ random }): readonly Asked[] {
    const logs = [10, 20, 30].map((length) => drawWanted(random, length));
    return [
      askedWith(random, drawChain(random, 6, 2), SMALL, hasHole),
      askedWith(random, drawChain(random, 7, 2), { ...SMALL, hashes: 1 }, hasDeepHole),
      ...[0, 1, 2].map((lacked) =>
        askedWith(random, drawJoint(random, lacked), { ...SMALL, hashes: 1 }, hidesLast),
      ),
      askedWith(random, drawLadder(random, 60), LARGE, isPlain),
      ...logs.map((items) => askedWith(random, items, SMALL, hasHole)),
    ];
  },
  proves: (count, _, all) => {
    const hidden = all.reduce((sum, asked) => sum + hiddenIn(asked).size, 0);
    return `${count} filters that hide ${hidden} missing entries`;
  },
});

export const sendingChecks: readonly Check[] = [missingCheck, holeCheck];

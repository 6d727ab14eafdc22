/** Pure functions that lay out the space-time diagram of a run, in pixels. Each node has a lane, and time runs down. */
import { momentAt, partsOf, type Moments } from '../moments.ts';
import type { Columns } from './columns.ts';
import { deedBoxOf, labelBoxOf } from './protocol/boxes.ts';

/** A row of the drawing: one moment, or several that happen at nodes without a lane. */
export interface DrawingRow {
  /** The index of this row in the drawing. */
  readonly place: number;
  readonly first: number;
  readonly last: number;
  readonly isFolded: boolean;
  readonly top: number;
  readonly height: number;
  /** The lower edge of the row, including the buttons below a message that waits. */
  readonly bottom: number;
  /** The height at which arrows begin and end. */
  readonly middle: number;
}

/** What becomes of a message: it arrives once or twice, is lost, or nothing has been decided. */
export interface End {
  readonly as: 'arrives' | 'lost' | 'waits';
  /** The moment at which that happens. For a message that waits, or is lost at once, it is the moment of sending. */
  readonly moment: number;
  /** A late copy arrives. */
  readonly isCopy?: boolean;
}

export interface Arrow {
  /** The index of the event that sends the message. */
  readonly event: number;
  /** The moment at which it is sent. */
  readonly moment: number;
  readonly ends: readonly End[];
  readonly top: number;
  readonly bottom: number;
}

export interface Layout extends Columns {
  /** How many nodes have no lane. */
  readonly folded: number;
  readonly heightPx: number;
  readonly rows: readonly DrawingRow[];
  readonly arrows: readonly Arrow[];
  readonly rowOf: (moment: number) => DrawingRow;
}

const BETWEEN_MAX_PX = 400;
/** The narrowest lane in which a card can be read. */
const BETWEEN_MIN_PX = 42;
const LANES_MAX = 12;
/** The step that asks for an entry stands above the entry. */
export const STEP_PX = 44;

/** Room below a box on a lane for the mark of a stop or a start, or for the beginning of an arrow. */
export const MARK_PX = 12;

/** Room above the first moment that differs from another run. */
export const DIFFERENCE_PX = 26;

const HEIGHTS = {
  step: STEP_PX,
  write: STEP_PX + 34,
  say: 28,
  hear: 28,
  miss: 28,
  change: 38,
  code: 36,
  pause: 34,
  quiet: 34,
  end: 52,
} as const;

const sizeOf = (height: number, middlePx = height / 2) => ({ height, middlePx });

/** The height of a moment's row, and where in it arrows begin and end. `end` is that of the message that it sends. */
const rowSizeOf = (all: Moments, place: number, end: End | undefined, columns: Columns) => {
  const { replicas, cards, events } = all.recording;
  const { kind, landed, event } = all.moments[place]!;
  const happened = events[event];
  if (kind === 'write') return sizeOf(HEIGHTS.write, STEP_PX + 13);
  const deed = cards && deedBoxOf(all, place, columns);
  if (deed) {
    const heightPx = 26 + deed.extraPx + (kind === 'change' ? 0 : MARK_PX);
    return sizeOf(heightPx, kind === 'say' ? heightPx - 5 : undefined);
  }
  if (!(replicas ?? cards) || !['say', 'hear', 'miss'].includes(kind)) {
    return sizeOf(kind === 'hear' && landed.length > 0 ? 38 : HEIGHTS[kind]);
  }
  // Except in gossip, a message is drawn where it ends, with its label above it and its effect below.
  if (end && end.moment > place) return sizeOf(6);
  const isLater = happened !== undefined && 'of' in happened;
  const ending = end ?? {
    as: kind === 'hear' ? 'arrives' : 'lost',
    isCopy: isLater && 'isCopy' in happened,
  };
  const extraPx =
    (cards && labelBoxOf(all, isLater ? happened.of : event, ending, columns)?.extraPx) ?? 0;
  const heightPx = happened?.on === 'hear' && happened.reaction?.replica ? 50 : 28;
  return sizeOf(heightPx + extraPx, 21 + extraPx);
};

interface Sizes {
  readonly widthPx: number;
  /** The height of the note below the first bad moment. */
  readonly notePx: number;
  /** The height of the buttons below a message that waits. */
  readonly buttonsPx: number;
  /** The first moment that differs from another run. The layout leaves room for a line above it. */
  readonly differsAt?: number | undefined;
}

export const layoutOf = (
  all: Moments,
  { widthPx, notePx, buttonsPx, differsAt }: Sizes,
): Layout => {
  const { moments, recording, bad } = all;
  const lanesMax = Math.min(LANES_MAX, Math.max(2, Math.floor(widthPx / BETWEEN_MIN_PX)));
  const names = shownNames(all, lanesMax);
  const betweenPx = Math.min(BETWEEN_MAX_PX, widthPx / names.length);
  const firstPx = (widthPx - betweenPx * (names.length - 1)) / 2;
  const lanes = names.map((name, place) => ({ name, x: firstPx + place * betweenPx }));
  const folded = recording.names.length - names.length;
  const columns = { lanes, betweenPx, widthPx, isCompact: betweenPx < 100 };

  const endsOf = endsIn(all);
  const isShown = shownIn(all, new Set(names));
  const rows: DrawingRow[] = [];
  /** The index of the row of each moment. */
  const places: number[] = [];
  let top = 12;
  for (const [place, moment] of moments.entries()) {
    const isFolded = folded > 0 && place !== bad && !isShown(place);
    const before = rows.at(-1);
    const isDifferent = place === differsAt;
    if (isFolded && before?.isFolded && !isDifferent) {
      rows[rows.length - 1] = { ...before, last: place };
    } else {
      if (isDifferent) top += DIFFERENCE_PX;
      const end = moment.kind === 'say' ? endsOf.get(moment.event)?.[0] : undefined;
      const waits = end?.as === 'waits';
      const { height, middlePx } = isFolded
        ? sizeOf(HEIGHTS.quiet)
        : rowSizeOf(all, place, end, columns);
      const middle = top + middlePx;
      const bottom = top + height + (waits && !isFolded ? buttonsPx : 0);
      const row = rows.length;
      rows.push({ place: row, first: place, last: place, isFolded, top, height, bottom, middle });
      top = bottom + (place === bad ? notePx : 0);
    }
    places.push(rows.length - 1);
  }
  const rowOf = (moment: number): DrawingRow => rows[places[moment] ?? rows.length - 1]!;

  const arrows = [...endsOf].flatMap(([event, ends]): Arrow[] => {
    const moment = momentAt(moments, event);
    const shown = ends.filter((end) => !rowOf(end.moment).isFolded);
    if (shown.length === 0) return [];
    const middles = shown.map((end) => rowOf(end.moment).middle);
    // If the sender has no lane, only the end of the message is drawn.
    const row = rowOf(moment);
    const top = row.isFolded ? middles[0]! - 10 : row.middle;
    return [{ event, moment, ends: shown, top, bottom: Math.max(top, ...middles) }];
  });
  return { ...columns, folded, heightPx: top + 12, rows, arrows, rowOf };
};

/** The ends of every message that has an arrow of its own, by the index of its event. */
const endsIn = ({
  moments,
  recording: { events },
}: Moments): ReadonlyMap<number, readonly End[]> => {
  const ends = new Map<number, End[]>();
  for (const [place, { kind, event }] of moments.entries()) {
    if (kind === 'say') ends.set(event, []);
    if (kind !== 'hear' && kind !== 'miss') continue;
    const happened = events[event];
    if (happened?.on !== 'hear' && happened?.on !== 'miss') continue;
    ends.get(happened.of)?.push({
      as: kind === 'hear' ? 'arrives' : 'lost',
      moment: place,
      isCopy: 'isCopy' in happened,
    });
  }
  for (const [event, found] of ends) {
    const said = events[event];
    if (found.some(({ isCopy }) => !isCopy) || said?.on !== 'say') continue;
    const as = said.fate === 'waits' || said.fate === 'comes late' ? 'waits' : 'lost';
    found.unshift({ as, moment: momentAt(moments, event) });
  }
  return ends;
};

/** Whether a moment concerns a node with a lane. */
const shownIn = ({ moments, recording: { events } }: Moments, names: ReadonlySet<string>) => {
  return (place: number): boolean => {
    const { kind, node, event, landed } = moments[place]!;
    if (node === undefined) return kind !== 'quiet' && kind !== 'pause';
    if (!names.has(node)) return false;
    const said = events[event];
    if (said?.on === 'say') return names.has(said.to);
    if (said?.on !== 'hear' || landed.length > 0) return true;
    const asked = events[said.of];
    return asked?.on === 'say' && names.has(asked.node);
  };
};

/**
 * The nodes that get a lane, where there are more nodes than lanes: the node that a finding is about, the author of its
 * entry, then those that exchange the most messages with them.
 */
const shownNames = ({ recording }: Moments, max: number): readonly string[] => {
  const { names, events, finding } = recording;
  if (names.length <= max) return names;
  const { node = '', entry = '' } = finding?.about ?? {};
  const chosen = new Set([node, partsOf(entry).author].filter((name) => names.includes(name)));
  const weights = new Map(names.map((name) => [name, chosen.has(name) ? Infinity : 0]));
  const add = (name: string, weight: number): void =>
    void (weights.has(name) && weights.set(name, weights.get(name)! + weight));
  for (const event of events) {
    if (event.on === 'write') add(event.node, 1);
    if (event.on !== 'say') continue;
    const weight = event.said.entries.length > 0 ? 10 : 1;
    if (chosen.size === 0 || chosen.has(event.to)) add(event.node, weight);
    if (chosen.size === 0 || chosen.has(event.node)) add(event.to, weight);
  }
  const best = [...names].sort((left, right) => weights.get(right)! - weights.get(left)! || 0);
  const shown = new Set(best.slice(0, max));
  return names.filter((name) => shown.has(name));
};

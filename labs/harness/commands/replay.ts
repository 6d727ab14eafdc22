/**
 * Prints the result of `npm run lab replay TOKEN`, which runs a failing input again: the verdict, and the events up to
 * the first bad one.
 */
import { asWritten } from '#reference/terminal/commands-here.ts';
import { giveReason, printJson } from '#reference/terminal/envelope.ts';
import type { TraceLine } from '#checkpoint';
import { allowanceText } from '../grading/allowance.ts';
import { exitCodeOf, type Replay } from '../grading/result.ts';
import type { CommandContext } from '../context/context.ts';
import { whereText } from '../naming.ts';
import { findingLines, inputLines } from './verdict/finding.ts';
import { paintVerdict } from './verdict/headline.ts';
import { headlineOf, WORDS } from '../verdict/check.ts';
import { eventLines } from './verdict/trace.ts';
import { field, hanging, nextLine, type Paint } from '../context/layout.ts';
import { reasonOf } from '../verdict/reason.ts';

export interface ReplayOptions {
  readonly pathOf: (file: string) => string;
  readonly next: string;
  readonly paint: Paint;
}

/** Whether the input that failed passes in the replay. */
export const holds = ({ verdict }: Replay): boolean => verdict === 'pass';

/** The number of events that are shown after the marked one. Few are enough, because they cannot be its cause. */
const AFTER_MAX = 5;
/**
 * A run with at most this many events keeps its repeated lines. Longer runs mostly come from nodes that send without
 * end.
 */
const EVENTS_MAX = 100;
/** In a longer run, the same line is shown at most this many times. */
const TIMES_MAX = 3;

/** The events up to the marked one, and a few more. */
const untilMarked = (events: readonly TraceLine[]): readonly TraceLine[] => {
  const marked = events.findIndex(({ bad }) => bad);
  const end = marked + 1 + AFTER_MAX;
  if (marked < 0 || events.length <= end + 1) return events;
  const text = `... ${events.length - end} later events; the word json shows them`;
  return [...events.slice(0, end), { text }];
};

/** Shortens a long run by leaving out repeated lines. The marked line always stays. */
const withoutLoops = (events: readonly TraceLine[]): readonly TraceLine[] => {
  if (events.length <= EVENTS_MAX) return events;
  const times = new Map<string, number>();
  const shown: TraceLine[] = [];
  let left = 0;
  const tellLeft = () => {
    if (left > 0) shown.push({ text: `... ${left} more like these` });
    left = 0;
  };
  for (const event of events) {
    const count = (times.get(event.text) ?? 0) + 1;
    times.set(event.text, count);
    if (count > TIMES_MAX && event.bad !== true) {
      left += 1;
    } else {
      tellLeft();
      shown.push(event);
    }
  }
  tellLeft();
  return shown;
};

/** A replay in lines: the law, the events in order, what was seen and why it is wrong. */
export const replayLines = (replay: Replay, { pathOf, next, paint }: ReplayOptions): string[] => {
  const {
    check,
    verdict,
    sameCode,
    isKept = false,
    finding,
    reason,
    input,
    where,
    events,
  } = replay;
  const { printed, printedByNodes, standIns, reportedBy } = replay;
  const shown = withoutLoops(untilMarked(events));
  const headline = headlineOf(replay);
  const lead = `${check} ${WORDS[verdict]}  `;
  const dye = (text: string) => paintVerdict(verdict, text, paint);
  return [
    ...hanging(lead, headline).map((line, index) =>
      index === 0 ? dye(lead) + line.slice(lead.length) : line,
    ),
    ...(sameCode
      ? []
      : hanging(
          '     ',
          isKept
            ? 'answers.ts has changed since: this is the answer that failed then'
            : 'the code has changed since this failure, so the result may differ',
        ).map((line) => paint.open(line))),
    ...eventLines(shown, paint, undefined, where?.file),
    ...(finding ? findingLines(finding, Number.POSITIVE_INFINITY) : []),
    ...(input === undefined ? [] : inputLines(input)),
    ...(reason === undefined || reason === headline ? [] : field('reason', reason)),
    ...(standIns ? field('note', `this ran ${allowanceText({ standIns })}`) : []),
    ...(reportedBy
      ? field('note', `${reportedBy} reports the cause of this failure: fix that first`)
      : []),
    ...(where ? [`     where     ${whereText(where, pathOf)}`] : []),
    ...(printed === undefined || shown.some((line) => line.printed)
      ? []
      : field('printed', asWritten(printedByNodes ?? printed).trimEnd())),
    nextLine(next),
  ];
};

/** Prints a replay, and returns the exit code of its verdict. */
export const printReplay = (
  replay: Replay,
  options: ReplayOptions,
  { say }: CommandContext,
  json: boolean,
): number => {
  if (json) printJson(replay, say, 2);
  else say(...replayLines(replay, options));
  giveReason(reasonOf({ checks: [{ ...replay, id: replay.check }] }));
  return exitCodeOf({ checks: [replay] });
};

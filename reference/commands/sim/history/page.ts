/**
 * The page of `sim history FILE html`: the verdict on linearizability, and a timeline with a lane for each client and a
 * bar for each operation.
 */
import type { Chip, Illustration, Timeline, TimelineRow } from '#reference/picture/drawing.ts';
import type { JepsenHistory } from '#reference/sim/linearizability/jepsen/jepsen.ts';
import { lineOf, type JepsenOperation } from '#reference/sim/linearizability/jepsen/operations.ts';
import { counted } from '#reference/terminal/printable.ts';
import { capital } from '#reference/terminal/words.ts';
import { callText, excerptOf, shortened, SHOWN_MAX } from './excerpt.ts';
import { contentsOf, headlineOf, hintOf, onKey, type Verdict } from './report.ts';

const LAW = 'the history is linearizable';
const BAR_CHARACTERS_MAX = 11;

const nameOf = (client: string | number): string => `client ${shortened(String(client))}`;

/**
 * The label of a bar. A long value is left out, because the text of its row shows it. The page joins equal labels into
 * one bar, so each gets a different number of trailing spaces.
 */
const barText = (operation: JepsenOperation, index: number): string => {
  const call = callText(operation).replace(' -> ', ' ');
  return (call.length <= BAR_CHARACTERS_MAX ? call : operation.input.kind) + ' '.repeat(index);
};

const timelineOf = (
  title: string,
  shown: readonly JepsenOperation[],
  culprit?: JepsenOperation,
): Timeline => {
  const clients = [...new Set(shown.map(({ client }) => client))];
  const chipAt = (time: number, client: string | number): Chip | null => {
    const running = shown.findLast(
      (each) =>
        each.client === client && each.invokedAt <= time && time <= (each.response?.at ?? Infinity),
    );
    if (!running) return null;
    return {
      text: barText(running, shown.indexOf(running)),
      tone: running.response ? 'active' : 'pending',
      isWrong: running === culprit,
    };
  };
  const events = shown.flatMap((operation) => {
    const { client, input, invokedAt, response } = operation;
    const call = {
      at: invokedAt,
      text: `${nameOf(client)} invokes ${callText({ client, input, invokedAt })}`,
    };
    return response
      ? [call, { at: response.at, text: `${nameOf(client)} completes ${callText(operation)}` }]
      : [call];
  });
  const rows = events
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, text }): TimelineRow => ({
      time: `line ${lineOf(at)}`,
      text,
      states: clients.map((client) => chipAt(at, client)),
      wrong:
        at === culprit?.response?.at ? 'No order of the operations gives this result.' : undefined,
    }));
  return {
    kind: 'timeline',
    title,
    caption:
      'Time runs downwards. Each operation must take effect at one moment between its invocation and its response.',
    legend: {
      active: 'completed',
      pending: 'no response so far: it may or may not have taken effect',
    },
    lanes: clients.map(nameOf),
    rows,
  };
};

/** Without a violation, the page shows how the history of one key ends. */
export const illustrationOf = (
  file: string,
  history: JepsenHistory,
  result: Verdict,
): Illustration => {
  const page = { label: file, title: 'Linearizability', law: LAW };
  const finding = { headline: capital(headlineOf(result)), input: contentsOf(history) };
  if (result.verdict === 'not linearizable') {
    const { witness, culprit } = result;
    const shown = excerptOf(witness, culprit);
    const title = `${shown.length} of ${counted(witness.length, 'operation')} up to that response`;
    const timeline = timelineOf(title, shown, culprit);
    const caption = [timeline.caption, hintOf(history, result)].join(' ').trim();
    return { ...page, finding, drawings: [{ ...timeline, caption }] };
  }
  const [key = ''] = result.verdict === 'undecided' ? result.keys : history.keys.keys();
  const last = history.keys.get(key)!.slice(-SHOWN_MAX);
  return {
    ...page,
    finding,
    drawings: [timelineOf(`The last ${counted(last.length, 'operation')}${onKey(key)}`, last)],
  };
};

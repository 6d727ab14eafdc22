/** The commands `node stats` and `node spans`: show the network counters and the timed operations of a running node. */
import { ask } from '#reference/daemon/ask.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { table, text } from '#reference/terminal/text.ts';
import { question, show, subcommand } from './subcommand.ts';

export const stats = question({
  summary: 'shows the network counters since the start',
  onlyRunning: true,
  method: 'network.stats',
  print({ counters }) {
    const rows = Object.entries(counters).filter(([, count]) => count !== 0);
    return rows.length > 0 ? table(['what', 'since the start'], rows) : ['nothing was counted yet'];
  },
});

const printSpans = (spans: ResultOf<'node.spans'>): readonly string[] => {
  // An OTLP answer is always printed as JSON, so it does not reach this function.
  const rows = 'resourceSpans' in spans ? [] : spans;
  if (rows.length === 0) return ['nothing was timed yet'];
  return table(
    ['began (UTC)', 'work', 'took ms', 'ended', 'with'],
    rows.map(({ name, beganAt, tookMs, attributes, failure }) => [
      new Date(beganAt).toISOString().slice(11, 23),
      name,
      tookMs.toFixed(2),
      failure ?? 'done',
      Object.entries(attributes)
        .map(([key, each]) => `${key} ${text(each)}`)
        .join(', '),
    ]),
  );
};

export const spans = subcommand({
  summary: 'lists recent operations and their durations',
  words: { otlp: { summary: 'prints OTLP JSON for OpenTelemetry; implies "json"' } },
  async run(home, args) {
    const otlp = args.values.has('otlp');
    const answer = await ask(home, 'node.spans', { otlp }, true);
    const values = otlp && answer.ok ? new Map([['json', '']]) : args.values;
    return show(answer, { ...args, values }, printSpans);
  },
});

/** Writes events in the forms that Jepsen and Knossos have. */
import type { RegisterOperation } from './register-history.ts';

export type Event = readonly [
  process: string | number,
  type: string,
  f: string,
  value: string,
  error?: string,
];

/** The events of a history in which every operation has a response. */
export const eventsOf = (history: readonly RegisterOperation[]): Event[] =>
  history
    .flatMap(({ client, input, invokedAt, response }): [number, Event][] => {
      const { output, at } = response!;
      const written = input.kind === 'read' ? 'nil' : `${input.value}`;
      const asked = input.kind === 'cas' ? `[${input.expected} ${written}]` : written;
      const got = input.kind === 'read' ? `${output ?? 'nil'}` : asked;
      return [
        [invokedAt, [client, 'invoke', input.kind, asked]],
        [at + 0.5, [client, output === 'fail' ? 'fail' : 'ok', input.kind, got]],
      ];
    })
    .toSorted(([a], [b]) => a - b)
    .map(([, event]) => event);

const mapOf = ([process, type, f, value, error]: Event, index: number): string =>
  `{:index ${index}, :type :${type}, :process ${process}, :f :${f}, :value ${value}${error ? `, :error ${JSON.stringify(error)}` : ''}}`;

const lines =
  (header: string) =>
  (events: readonly Event[]): string =>
    events
      .map(
        ([process, type, f, ...rest]) =>
          `${header}${process}\t:${type}\t:${f}\t${rest.join('\t')}\n`,
      )
      .join('');

export const FORMS = {
  'history.edn': (events) => `${events.map(mapOf).join('\n')}\n`,
  'a vector in one line': (events) => `[${events.map(mapOf).join(' ')}]`,
  'a list of records': (events) =>
    `; A comment\n(${events.map((each, index) => `#jepsen.history.Op${mapOf(each, index).replaceAll(', :', ',\n :')}`).join('\n')})`,
  'history.txt': lines(''),
  'jepsen.log': lines('2026-03-01 12:00:00,123{GMT}\tINFO\t[jepsen worker 3] jepsen.print: '),
  'the console': lines('INFO [2019-03-01 12:00:00,123] jepsen worker 3 - jepsen.util '),
  'the log of 2014': lines('INFO  jepsen.util - '),
} satisfies { readonly [form: string]: (events: readonly Event[]) => string };

/** `metrics`, `otlp` and `page` of real runs agree with the registry, with the run itself, and with the alerts. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { grouped, percent } from '#reference/commands/swarm/chart.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { EVENTS, SPANS } from '#reference/swarm/telemetry/signals.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, temporary } from '#test/support/command.ts';
import { promtool, promtoolMissing } from '#test/support/promtool.ts';
import { readAlerts, readRegistry, SWARM_TELEMETRY } from '#test/support/registry.ts';

afterAll(cleanUp);

const registry = readRegistry(new URL('registry.yaml', SWARM_TELEMETRY));
const ALERTS = new URL('alerts.yaml', SWARM_TELEMETRY);
const folder = temporary();
const type = (words: string, ...more: readonly string[]) =>
  inProcessOf({ node: swarm, reportFailure })(...words.split(' '), ...more);

/** Runs, each with all alerts that it must raise. */
type Runs = { readonly [words: string]: readonly string[] };
const GOSSIP: Runs = {
  '1000 seed 1': [],
  '1000 seed 1 engine skipping': [],
  '20 seed 1 engine messages groups 10': [],
  '200 seed 1 rule committee liars 3': [],
  '1000 seed 1 groups 10 ambassadors 1 liars 0.2': ['SwarmStalled'],
  '100 seed 26 liars 0.5': ['SwarmLate'],
  '10 seed 1 fanout 3 lie forge liars 2': ['SwarmLiarDetected'],
  '10 seed 1 fanout 3 lie equivocate liars 4 anyway': ['SwarmLawBroken', 'SwarmLiarDetected'],
  '60 seed 1 lie flood liars 45 rule signed-writer': ['SwarmFlooded', 'SwarmLiarDetected'],
};
const CONSENSUS: Runs = {
  '4 seed 1 algorithm hotstuff': [],
  '4 seed 1 algorithm gossip': [],
  '4 seed 1 algorithm pbft leader silent': ['SwarmViewChanged'],
  '4 seed 1 algorithm pbft liars 2': ['SwarmStalled', 'SwarmViewChanged'],
  '5 seed 1 algorithm raft loss 0.9 crashes 2 partitions 1 calm 30': ['SwarmViewChanged'],
};
const RUNS: Runs = { ...GOSSIP, ...CONSENSUS };

interface Signal {
  readonly name: string;
  readonly attributes: readonly { readonly key: string; readonly value: object }[];
}

interface Span extends Signal {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly status: { readonly code?: number };
  readonly events?: readonly Signal[];
}

interface Answer {
  readonly ok: boolean;
  readonly rounds: readonly object[];
  readonly contacts: number;
  readonly bytes: number;
  readonly informed: number;
  readonly correct: number;
  readonly traceHash: string;
  readonly telemetry: { readonly spans: number; readonly events: number };
}

const record = async (words: string) => {
  const [metrics = '', otlp = '', page = ''] = ['m', 'o', 'p'].map((name) => join(folder, name));
  const { out } = await type(`${words} json`, 'metrics', metrics, 'otlp', otlp, 'page', page);
  const text = readFileSync(metrics, 'utf8');
  const { resourceSpans } = JSON.parse(readFileSync(otlp, 'utf8')) as {
    resourceSpans: [{ scopeSpans: [{ spans: Span[] }] }];
  };
  const { spans } = resourceSpans[0].scopeSpans[0];
  return {
    answer: JSON.parse(out) as Answer,
    text,
    samples: new Map(
      [...text.matchAll(/^(swarm_\S+) (\S+)$/gm)].map(([, series = '', value]) => [
        series,
        Number(value),
      ]),
    ),
    spans,
    events: spans.flatMap(({ events = [] }) => events),
    page: readFileSync(page, 'utf8'),
  };
};

const runs = new Map<string, Awaited<ReturnType<typeof record>>>();
beforeAll(async () => {
  for (const words of Object.keys(RUNS)) runs.set(words, await record(words));
});

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort();
const typeOf = (ref: string) => registry.attributes.find(({ key }) => key === ref)?.type as string;

describe('the registry', () => {
  it('has at least 15 metrics, 10 spans and 5 events, as the code describes them', () => {
    expect(registry.spans.map(({ type, brief }) => [type, brief])).toEqual(Object.entries(SPANS));
    expect(registry.events.map(({ name, brief }) => [name, brief])).toEqual(Object.entries(EVENTS));
    expect(registry.metrics.length).toBeGreaterThanOrEqual(15);
    expect(registry.spans.length).toBeGreaterThanOrEqual(10);
    expect(registry.events.length).toBeGreaterThanOrEqual(5);
  });

  it('defines exactly the attributes that it uses', () => {
    const used = [...registry.metrics, ...registry.spans, ...registry.events].flatMap(
      ({ attributes }) => attributes.map(({ ref }) => ref),
    );
    expect(distinct(used)).toEqual(distinct(registry.attributes.map(({ key }) => key)));
  });

  it('has exactly the metrics of the runs, with their kinds and labels', () => {
    const written = [...runs.values()].flatMap(({ text }) =>
      [...text.matchAll(/^# TYPE (swarm_\w+) (\w+)\n\w+(?:\{(\w+)=)?/gm)].map(
        ([, name, kind, label = '']) => `${name} ${kind} ${label}`,
      ),
    );
    expect(distinct(written)).toEqual(
      distinct(
        registry.metrics.map(
          ({ name, instrument, attributes }) =>
            `${name} ${instrument} ${attributes.map(({ ref }) => ref).join()}`,
        ),
      ),
    );
  });

  it.each(['spans', 'events'] as const)(
    'has exactly the %s of the runs, with their attributes',
    (kind) => {
      const written = [...runs.values()]
        .flatMap((run): readonly Signal[] => run[kind])
        .map(
          ({ name, attributes }) =>
            `${name} ${attributes.map(({ key, value }) => `${key}:${Object.keys(value).join()}`).join()}`,
        );
      const declared = registry[kind].map(
        (each) =>
          `${'type' in each ? each.type : each.name} ${each.attributes.map(({ ref }) => `${ref}:${typeOf(ref)}Value`).join()}`,
      );
      expect(distinct(written)).toEqual(distinct(declared));
    },
  );
});

const sumIn = (words: string, name: string): number =>
  [...runs.get(words)!.samples].reduce(
    (sum, [series, value]) => sum + (series.startsWith(name) ? value : 0),
    0,
  );

describe.each(Object.keys(CONSENSUS))('%s', (words) => {
  it('has metrics that agree with the same run without telemetry', async () => {
    const plain = JSON.parse((await type(`${words} json`)).out) as object;
    expect(plain).toMatchObject({
      traceHash: runs.get(words)!.answer.traceHash,
      rounds: sumIn(words, 'swarm_rounds_total'),
      messages: sumIn(words, 'swarm_messages_sent_total'),
      bytes: sumIn(words, 'swarm_sent_bytes_total'),
      peakLoad: sumIn(words, 'swarm_peak_load_messages'),
    });
    expect(sumIn(words, 'swarm_messages_dropped_total') > 0).toBe(words.includes('loss'));
  });
});

describe.each(Object.keys(GOSSIP))('%s', (words) => {
  it('has metrics that agree with the same run without telemetry', async () => {
    const { answer, samples } = runs.get(words)!;
    const plain = JSON.parse((await type(`${words} json`)).out) as Answer;
    expect([answer.traceHash, plain.telemetry]).toEqual([plain.traceHash, undefined]);
    expect(Object.fromEntries(samples)).toMatchObject({
      'swarm_rounds_total{phase="swarm"}': plain.rounds.length,
      'swarm_contacts_total{phase="swarm"}': plain.contacts,
      'swarm_sent_bytes_total{phase="swarm"}': plain.bytes,
      swarm_informed_ratio: plain.informed / plain.correct,
      swarm_agent_wait_rounds_count: plain.informed,
    });
    expect(sumIn(words, 'swarm_level_contacts_total')).toBe(
      words.includes('groups') ? plain.contacts : 0,
    );
    if (words.includes('liars')) return;
    expect(sumIn(words, 'swarm_agent_load_messages_sum')).toBe(
      2 * sumIn(words, 'swarm_messages_sent_total'),
    );
  });
});

describe.each(Object.keys(RUNS))('%s', (words) => {
  it('is one trace, with each span inside its parent', () => {
    const { answer, spans, events } = runs.get(words)!;
    const byId = new Map(spans.map((span) => [span.spanId, span]));
    expect(answer.telemetry).toMatchObject({ spans: byId.size, events: events.length });
    const [run, ...inner] = spans;
    expect(run!.status.code).toBe(answer.ok ? undefined : 2);
    const outside = inner.filter(
      ({ traceId, parentSpanId, startTimeUnixNano, endTimeUnixNano }) => {
        const parent = byId.get(parentSpanId!)!;
        return (
          traceId !== run!.traceId ||
          startTimeUnixNano < parent.startTimeUnixNano ||
          endTimeUnixNano > parent.endTimeUnixNano
        );
      },
    );
    expect(outside).toEqual([]);
  });

  it('has a page that shows each of its signals', () => {
    const { samples, spans, events, page } = runs.get(words)!;
    const panelOf = (name: string): string =>
      page.split('<section>').find((panel) => panel.includes(`<code>${name}</code>`)) ?? '';
    const numbersIn = (name: string): number[] =>
      [...panelOf(name).matchAll(/"number">([\d ]+)</g)].map(([, digits]) =>
        Number(digits!.replaceAll(' ', '')),
      );
    for (const [series, value] of samples) {
      const [, name = '', part] = /^(\w+?)(_count|_sum|_bucket)?(?:\{|$)/.exec(series)!;
      const shown = name.endsWith('_ratio') ? percent(value) : grouped(value);
      if (part === undefined) expect(panelOf(name), `of ${series}`).toContain(`>${shown}<`);
      if (part === '_count')
        expect(numbersIn(name).reduce((sum, each) => sum + each, 0)).toBe(value);
    }
    for (const name of distinct(spans.map((span) => span.name)))
      expect(panelOf(name)).toContain(' ms<');
    for (const name of distinct(events.map((event) => event.name)))
      expect(panelOf(name)).toMatch(/<td>|<rect/);
    expect(page.match(/<rect/g)).toHaveLength(
      events.filter(({ name }) => name === 'swarm.round.completed').length,
    );
    expect(page).not.toMatch(/NaN|undefined/);
  });
});

describe.skipIf(promtoolMissing)('promtool', () => {
  it('accepts the metrics', () => {
    for (const { text } of runs.values())
      expect(promtool(['check', 'metrics'], text)).toEqual({ code: 0, said: '' });
  });

  it('raises exactly the expected alerts for each run, and each alert for some run', () => {
    expect(distinct(Object.values(RUNS).flat())).toEqual(
      distinct(readAlerts(ALERTS).map(({ alert }) => alert)),
    );
    const tests = [...runs].map(([words, { samples }]) => ({
      name: words,
      interval: '1m',
      input_series: [...samples].map(([series, value]) => ({ series, values: String(value) })),
      promql_expr_test: [
        {
          expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
          eval_time: '0m',
          exp_samples: RUNS[words]!.map((alert) => ({
            labels: `{alertname="${alert}"}`,
            value: 1,
          })),
        },
      ],
    }));
    const file = join(folder, 'alerts.test.json');
    writeFileSync(file, JSON.stringify({ rule_files: [fileURLToPath(ALERTS)], tests }));
    expect(promtool(['test', 'rules', file])).toEqual({
      code: 0,
      said: expect.stringContaining('SUCCESS'),
    });
  });
});

describe('the words', () => {
  it('report spans that are left out', async () => {
    const { out } = await type('100 seed 1 engine messages otlp', join(folder, 'o'));
    expect(out).toMatch(/left out: [1-9][\d ]* spans and 0 events/);
  });

  it('record one run, and not many', async () => {
    const { code, err } = await type('4 algorithm raft many 2 page', join(folder, 'p'));
    expect([code, err]).toEqual([64, expect.stringContaining('records one run')]);
  });

  it('refuse wrong files before the run', async () => {
    const file = join(folder, 'same');
    expect(await type('10 metrics', file, 'otlp', file)).toMatchObject({
      code: 64,
      out: '',
      err: expect.stringContaining('both name'),
    });
    expect(await type('10 page', join(folder, 'no', 'p'))).toMatchObject({
      code: 4,
      out: '',
      err: expect.stringContaining('cannot be written'),
    });
  });
});

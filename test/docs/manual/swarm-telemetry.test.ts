/** The page on the telemetry and the audit of a swarm agrees with the code. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { AUDIT_AGENTS_MAX, auditing, checking } from '#reference/commands/swarm/audit.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { auditBytesMax } from '#reference/swarm/audit.ts';
import { STORED_MAX } from '#reference/swarm/telemetry/recorder.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, temporary } from '#test/support/command.ts';
import { readAlerts, readRegistry, SWARM_TELEMETRY } from '#test/support/registry.ts';
import { code, hasTables, pageOf, sectionOf, table, wordsOf } from './page.ts';

afterAll(cleanUp);

const PAGE = 'swarm-telemetry';
const registry = readRegistry(new URL('registry.yaml', SWARM_TELEMETRY));

const namesOf = (attributes: readonly { readonly ref: string }[]): string =>
  attributes.map(({ ref }) => code(ref)).join(' ');

hasTables(PAGE, {
  alerts: () =>
    table(
      ['alert', 'fires if', 'meaning, and what to do'],
      readAlerts(new URL('alerts.yaml', SWARM_TELEMETRY)).map(
        ({ alert, labels, expr, annotations }) => [
          `${code(alert)} (${labels.severity})`,
          code(expr),
          annotations.description,
        ],
      ),
    ),
  metrics: () =>
    table(
      ['metric', 'kind', 'meaning'],
      registry.metrics.map(({ name, instrument, brief, attributes: [label] }) => [
        code(label ? `${name}{${label.ref}}` : name),
        instrument,
        brief,
      ]),
    ),
  spans: () =>
    table(
      ['span', 'what it measures', 'attributes'],
      registry.spans.map(({ type, brief, attributes }) => [code(type), brief, namesOf(attributes)]),
    ),
  events: () =>
    table(
      ['event', 'meaning', 'attributes'],
      registry.events.map(({ name, brief, attributes }) => [
        code(name),
        brief,
        namesOf(attributes),
      ]),
    ),
  attributes: () =>
    table(
      ['name', 'meaning'],
      registry.attributes.map(({ key, brief }) => [code(key), brief]),
    ),
  'audit words': () => wordsOf({ ...auditing.optionSpec, ...checking.optionSpec }),
});

it('has the limits of the code', () => {
  for (const limit of [
    `the first ${grouped(STORED_MAX)} spans and the first ${grouped(STORED_MAX)} events`,
    `at most ${grouped(AUDIT_AGENTS_MAX)} agents`,
    `\`${auditBytesMax(1)} + 32 * ceil(log2(agents))\` bytes. That is ${auditBytesMax(1e6)} bytes`,
  ]) {
    expect(pageOf(PAGE)).toContain(limit);
  }
});

it('shows what audit and check print', async () => {
  const file = join(temporary(), '471.proof');
  const examples = sectionOf(PAGE, 'Audit proofs').match(/^ {4}\$ .*\n(?: {4}.*\n)+/gm)!;
  expect(examples).toHaveLength(2);
  for (const example of examples) {
    const [typed = '', ...shown] = example.trim().split(/\n +/);
    const words = typed
      .split(' ')
      .slice(4)
      .map((word) => (word === '471.proof' ? file : word));
    const { out } = await inProcessOf({ node: swarm, reportFailure })(...words);
    expect(out.replaceAll(file, '471.proof')).toContain(
      shown.filter((line) => line !== '...').join('\n'),
    );
  }
});

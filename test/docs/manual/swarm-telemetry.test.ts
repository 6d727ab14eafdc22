/** The page on the telemetry and the audit of a swarm agrees with the code. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { AUDIT_AGENTS_MAX } from '#reference/commands/swarm/audit.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { auditBytesMax } from '#reference/swarm/audit.ts';
import { STORED_MAX } from '#reference/swarm/telemetry/recorder.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { cleanUp, inProcessOf, temporary } from '#test/support/command.ts';
import { readAlerts, readRegistry, SWARM_TELEMETRY } from '#test/support/registry.ts';
import { codesIn, pageOf, sectionOf } from './page.ts';

afterAll(cleanUp);

const PAGE = 'swarm-telemetry';

it('names only alerts, metrics and spans that there are', () => {
  const { metrics, spans } = readRegistry(new URL('registry.yaml', SWARM_TELEMETRY));
  const known = [
    ...readAlerts(new URL('alerts.yaml', SWARM_TELEMETRY)).map(({ alert }) => alert),
    ...metrics.map(({ name }) => name),
    ...spans.map(({ type }) => type),
  ];
  const named = codesIn(pageOf(PAGE)).filter((name) => /^(?:Swarm|swarm[._])/.test(name));
  expect(named).not.toEqual([]);
  expect(named.filter((name) => !known.includes(name))).toEqual([]);
});

it('has the limits of the code', () => {
  for (const limit of [
    `the first ${grouped(STORED_MAX)} spans and the first ${grouped(STORED_MAX)} events`,
    `at most ${grouped(AUDIT_AGENTS_MAX)} agents`,
    `\`${auditBytesMax(1)} + 32 * ceil(log2(agents))\` bytes. That is ${auditBytesMax(1e6)} bytes`,
  ]) {
    expect(pageOf(PAGE).replace(/\s+/g, ' ')).toContain(limit);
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

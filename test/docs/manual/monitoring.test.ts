/** The page on monitoring agrees with the code. */
import { methods } from '#reference/operations/methods.ts';
import { readAlerts, readRegistry } from '#test/support/registry.ts';
import { code, hasTables, table } from './page.ts';

const attributesOf = (attributes: readonly { readonly ref: string }[]): string =>
  attributes.map(({ ref }) => code(ref)).join(' ');

const registry = readRegistry();

const methodTable = (): string =>
  table(
    ['method', 'what it answers'],
    Object.entries(methods).map(([name, { summary }]) => [code(name), summary]),
  );

hasTables('monitoring', {
  methods: methodTable,
  metrics: () =>
    table(
      ['metric', 'kind', 'unit', 'what it says', 'label'],
      registry.metrics.map(({ name, instrument, unit, brief, attributes }) => [
        code(name),
        instrument,
        unit,
        brief,
        attributesOf(attributes),
      ]),
    ),
  spans: () =>
    table(
      ['span', 'what it times', 'with'],
      registry.spans.map(({ type, brief, attributes }) => [
        code(type),
        brief,
        attributesOf(attributes),
      ]),
    ),
  events: () =>
    table(
      ['event', 'when', 'with'],
      registry.events.map(({ name, brief, attributes }) => [
        code(name),
        brief,
        attributesOf(attributes.filter(({ ref }) => ref !== 'event')),
      ]),
    ),
  alerts: () =>
    table(
      ['alert', 'severity', 'for', 'what to do'],
      readAlerts().map(({ alert, for: span, labels, annotations }) => [
        code(alert),
        labels.severity,
        span,
        annotations.description.trim(),
      ]),
    ),
});

/** The pages on monitoring and the control server agree with the code. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { HOME_STATUSES } from '#contracts/acknowledged.ts';
import { WARNINGS } from '#reference/node/operator/events.ts';
import { methods, type MethodName } from '#reference/operations/methods.ts';
import { ROOT } from '#test/support/command.ts';
import { readAlerts, readRegistry } from '#test/support/registry.ts';
import { textOf } from '#test/support/text.ts';
import {
  code,
  codesIn,
  fenced,
  hasTables,
  listOf,
  matches,
  namesUnder,
  pageOf,
  rowsUnder,
  sectionOf,
  tablesIn,
} from './page.ts';

const PAGE = 'monitoring';
const registry = readRegistry();

const attributesOf = (attributes: readonly { readonly ref: string }[]): string =>
  attributes.map(({ ref }) => code(ref)).join(' ');

type Shape = z.core.JSONSchema.JSONSchema;

const shapeOf = (params: z.ZodType): Shape =>
  z.toJSONSchema(params, { io: 'input', unrepresentable: 'any' });

const parametersOf = ({ properties = {}, required = [] }: Shape, except?: string): string =>
  Object.keys(properties)
    .filter((name) => name !== except)
    .map((name) => code(required.includes(name) ? name : `${name}?`))
    .join(' ');

/** An item of a list: a name, its fields in brackets if it has any, and its meaning. */
const itemOf = (name: string, fields: string, meaning: string): string =>
  `- ${name}${fields && ` (${fields})`}: ${meaning}`;

/** The methods whose answer is the `result` of a subcommand. The pages on commands and their JSON explain them. */
const SUBCOMMAND_OF: { readonly [Name in MethodName]?: string } = {
  'network.status': 'status',
  'network.peers': 'peers',
  'network.dial': 'dial',
  'network.compare': 'compare',
  'gossip.topics': 'topics',
  'gossip.invitations': 'invitations',
  'gossip.open': 'open',
  'gossip.close': 'close',
  'gossip.publish': 'publish',
  'gossip.said': 'read',
  'ledger.pay': 'pay',
  'ledger.verify': 'verify',
  'currency.list': 'currencies',
  'currency.follow': 'currencies follow',
  'currency.leave': 'currencies leave',
  'trust.attest': 'trust set',
  'ledger.merge.report': 'ledger merge-report',
  'ledger.conflicts': 'ledger conflicts',
  'ledger.quarantine.list': 'quarantine list',
  'ledger.quarantine.get': 'quarantine get',
  'ledger.quarantine.release': 'quarantine release',
  'ledger.quarantine.drop': 'quarantine drop',
  'ledger.quarantine.purge': 'quarantine purge',
  'ledger.freeze': 'freeze',
  'ledger.dispute': 'dispute',
  'ledger.disputes': 'disputes',
  'ledger.refund': 'refund',
  'council.status': 'council status',
  'council.waiting': 'council waiting',
  'council.propose': 'council propose',
  'council.vote': 'council vote',
  'council.withdraw': 'council withdraw',
  'council.reopen': 'council reopen',
  'snapshot.save': 'snapshot save',
  'snapshot.verify': 'snapshot verify',
  'home.claim': 'claim',
  'network.stats': 'stats',
  'node.spans': 'spans',
  'contract.run': 'contract run',
  'contract.state': 'contract state',
};

const meaningOf = (name: string, summary: string): string => {
  const typed = SUBCOMMAND_OF[name as MethodName];
  return typed === undefined ? summary : `like ${code(typed)}`;
};

describe('the page on the control server', () => {
  it('names only subcommands whose JSON is described', () => {
    const described = matches(pageOf('json'), /^- \*\*(.+?)\*\*: /gm).flatMap(codesIn);
    expect(described).toEqual(expect.arrayContaining(Object.values(SUBCOMMAND_OF)));
  });

  hasTables('control-server', {
    methods: () =>
      Object.entries(methods)
        .map(([name, { summary, params, changes }]) =>
          itemOf(
            `**${code(name)}**${changes ? '\\*' : ''}`,
            name === 'council.propose' ? '`kind`' : parametersOf(shapeOf(params)),
            meaningOf(name, summary),
          ),
        )
        .join('\n'),
    proposals: () =>
      listOf(
        shapeOf(methods['council.propose'].params).oneOf!.map((shape) => [
          String((shape.properties!['kind'] as Shape).const),
          parametersOf(shape, 'kind'),
        ]),
      ),
    events: () =>
      registry.events
        .map(({ name, brief, attributes }) =>
          itemOf(
            `**${code(name)}**`,
            attributesOf(attributes.filter(({ ref }) => ref !== 'event')),
            brief,
          ),
        )
        .join('\n'),
  });
});

hasTables(PAGE, {
  metrics: () =>
    Object.entries({ counter: 'Counters', gauge: 'Gauges', histogram: 'Histograms' })
      .flatMap(([kind, heading]) => [
        `**${heading}**`,
        fenced(
          'text',
          ...registry.metrics
            .filter(({ instrument }) => instrument === kind)
            .map(({ name, attributes: [label] }) => (label ? `${name}{${label.ref}}` : name)),
        ),
      ])
      .join('\n\n'),
  spans: () =>
    registry.spans
      .map(({ type, brief, attributes }) => itemOf(code(type), attributesOf(attributes), brief))
      .join('\n'),
  alerts: () =>
    readAlerts()
      .map(({ alert, for: span, labels, annotations }) =>
        itemOf(
          code(alert),
          `${labels.severity}, after ${span}`,
          /^.*?\.(?= )/.exec(annotations.description)![0],
        ),
      )
      .join('\n'),
});

it('names only metrics that a node has, and explains their labels', () => {
  const series = registry.metrics.flatMap(({ name, instrument }) =>
    instrument === 'histogram' ? [name, `${name}_bucket`] : [name],
  );
  const named = matches(pageOf(PAGE), /\b((?:icn|process|nodejs)_\w+)/g);
  expect(named.filter((name) => !series.includes(name))).toEqual([]);
  const labels = registry.metrics.flatMap(({ attributes }) => attributes.map(({ ref }) => ref));
  expect(new Set(namesUnder(PAGE, 'Labels'))).toEqual(new Set(labels));
});

it('asks a metric only for its own label', () => {
  const uses = [...sectionOf(PAGE, 'Useful queries').matchAll(/by \((\w+)\).*?(icn_\w+)/g)];
  expect(uses).not.toEqual([]);
  for (const [, label, metric] of uses) {
    expect(registry.metrics.find(({ name }) => name === metric)?.attributes[0]?.ref).toBe(label);
  }
});

it('lists every warning and error of the log, with its level', () => {
  const source = ['node', 'host', 'operations', 'daemon', 'commands/node']
    .flatMap((folder) =>
      readdirSync(join(ROOT, 'reference', folder), { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.ts'))
        .map((file) => textOf(`reference/${folder}/${file}`)),
    )
    .join('\n');
  const errors = matches(source, /\b(?:log|tell)\(\s*'error',\s*'(\w+)'/g);
  const warnings = [
    ...matches(source, /(?:\b(?:log|tell)\(\s*'warn',|(?<!\.)\bwarn\()\s*'(\w+)'/g),
    ...matches(textOf('reference/host/transport/webtransport/keeping.ts'), /\btell\(\s*'(\w+)'/g),
    // The names of these are computed: a status of the data directory, a counted event, and one of the supervisor.
    ...HOME_STATUSES,
    ...WARNINGS,
    'component_failed',
    'component_lost',
  ];
  const heading = 'Warnings and errors in the log';
  expect(new Set(namesUnder(PAGE, heading))).toEqual(new Set([...errors, ...warnings]));
  const marked = rowsUnder(PAGE, heading).flatMap(([first = '']) =>
    matches(first, /`(\w+)` \(error\)/g),
  );
  expect(new Set(marked)).toEqual(new Set(errors));
});

it('lists the requests of the control server', () => {
  const routes = matches(textOf('reference/daemon/serving/control.ts'), /^ +'([A-Z]+ \/\w*)':/gm);
  const [requests = []] = tablesIn(pageOf('control-server'));
  expect(requests.flatMap(([first = '']) => codesIn(first)).sort()).toEqual(routes.sort());
});

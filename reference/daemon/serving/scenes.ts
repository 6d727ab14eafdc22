/**
 * Answers `POST /overview` of the control server with a `Scene`, the data of the live page: the overview of the node,
 * the member's account and, on request, tables of details. Commands in it are spelled as they are typed on this
 * computer.
 */
import * as z from 'zod';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { eventLine, eventView } from '#reference/operations/events.ts';
import { dialledAt } from '#reference/operations/network/link-reports.ts';
import { ownHosts, reachableAt } from '#reference/operations/network/reachable.ts';
import { createOverview } from '#reference/operations/overview/overview.ts';
import { bounded } from '#reference/operations/overview/shown.ts';
import { nameOf } from '#reference/operations/shared/people.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import type { SceneCell, Scene, Table, Wish } from '#reference/picture/live/scene.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { createAccount } from './account.ts';
import { newsOf } from './news.ts';

const ROWS_MAX = 200;
const EVENTS_MAX = 100;

/** The body of a request. */
export const wishShape: z.ZodType<Wish> = z.strictObject({
  currency: z.string().exactOptional(),
  find: z.string().exactOptional(),
  details: z.boolean().exactOptional(),
});

type Row = readonly (SceneCell | number)[];

const tableOf = (title: string, headings: readonly string[], rows: readonly Row[]): Table => ({
  title,
  headings,
  rows: {
    items: rows
      .slice(0, ROWS_MAX)
      .map((row) => row.map((cell) => (typeof cell === 'object' ? cell : bounded(String(cell))))),
    count: rows.length,
  },
});

const nodeTable = async ({ did, network, address }: Node): Promise<Table> => {
  const addresses = address === undefined ? [] : reachableAt(address, await ownHosts());
  return tableOf(
    'This node',
    ['name', 'value'],
    [['DID', did], ['network id', network.id], ...addresses.map((each) => ['address', each])],
  );
};

const linksTable = (node: Node): Table =>
  tableOf(
    'Links',
    ['peer', 'address', 'round trip', 'class', 'DID'],
    node
      .peers()
      .map(({ did, roundTripMs, ...place }) => [
        nameOf(did, node.network.genesis),
        dialledAt(place),
        roundTripMs === undefined ? '' : `${roundTripMs.toFixed(1)} ms`,
        node.trust(did).trustClass,
        did,
      ]),
  );

const topicsTable = (node: Node): Table =>
  tableOf(
    'Topics',
    ['topic', 'records', 'authors', 'waiting', 'forked', 'fingerprint'],
    node
      .topics()
      .map(({ topic, records, authors, waiting, forked, fingerprint }) => [
        topic,
        records,
        authors,
        waiting,
        forked.length,
        short(fingerprint),
      ]),
  );

/** The table of the last merge. There is none before the first merge. */
const mergeTables = (node: Node): readonly Table[] => {
  const report = node.mergeReport();
  if (!report) return [];
  const rows: readonly Row[] = [
    ['time', { atMs: report.timestamp }],
    ['entries in this merge', report.totalProcessed()],
    ['authors', report.tips.length],
    ['accepted', report.accepted.length],
    ['discarded', report.discarded.length],
    ['put in quarantine', report.quarantined.length],
    ['waiting for earlier entries', report.pending.length],
    ['forks', report.conflicts.length],
    ['earlier entries that a fork affected', report.displaced.length],
  ];
  return [tableOf('Last merge', ['name', 'value'], rows)];
};

interface KeptEvent {
  readonly atMs: number;
  readonly event: NodeEvent;
  /** The text of the event. It is made when a page first asks for it. */
  line?: string;
}

/** The scenes of one node. */
export interface Scenes {
  of(wish: Wish): Promise<Scene>;
  /** Stops watching the node. */
  close(): void;
}

/** Watches a node from now on. `dataWords` select its data directory in a command. */
export const createScenes = (node: Node, dataWords: string): Scenes => {
  const overviews = createOverview(node);
  const accountOf = createAccount(node);
  const events: KeptEvent[] = [];
  const unwatch = node.watch((event) => {
    if (events.push({ atMs: Date.now(), event }) > EVENTS_MAX) events.shift();
  });

  const here = (command: string): string => `${commandsHere(command)}${dataWords}`;

  const eventsTable = (): Table =>
    tableOf(
      'Latest events',
      ['time', 'event'],
      events.toReversed().map((each) => {
        each.line ??= commandsHere(
          newsOf(node, each.event) ?? eventLine(eventView(node, each.event)) ?? '',
        );
        return [{ atMs: each.atMs }, each.line];
      }),
    );

  const details = async (): Promise<readonly Table[]> => [
    await nodeTable(node),
    linksTable(node),
    topicsTable(node),
    ...mergeTables(node),
    eventsTable(),
  ];

  return {
    async of(wish) {
      const overview = overviews.of(wish);
      const account = accountOf(overview);
      const { currency, currencies } = overview;
      const isFirst = currency === currencies[0]?.code;
      const attention = overview.attention.map(({ text, command }) => ({
        text,
        ...(command && { command: here(command) }),
      }));
      const commands = {
        people: here(`npm run node balances${isFirst ? '' : ` ${currency}`}`),
        payments: here(`npm run node history all${isFirst ? '' : ` currency ${currency}`}`),
      };
      const unconfirmed = overview.unconfirmed && {
        unconfirmed: { ...overview.unconfirmed, command: here('npm run node sync') },
      };
      const more = wish.details && { details: await details() };
      return {
        nodes: [{ ...overview, attention, commands, ...unconfirmed, ...more }],
        canAct: false,
        account,
      };
    },
    close() {
      unwatch();
      overviews.close();
    },
  };
};

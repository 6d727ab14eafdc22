/** The house: maps and pictures agree with the folders and contracts that they are about. */
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { DurableStore, Host } from '#contracts/host.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { CLONE_FILES } from '#test/support/clone-files.ts';
import { nodeOf, run, startCluster } from '#test/support/clusters.ts';
import { textOf } from '#test/support/text.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** The layers of the course, by the record of their factories. */
const COURSE = [
  ...textOf('reference/contracts/layers.ts').matchAll(/readonly (\w+): Create\w+; \/\//g),
].map(([, name]) => name!);
const LAYERS = [...COURSE, 'council'];

/** The layers that the factory of a layer gets, by its contract. */
const givenTo = (layer: string): readonly string[] => {
  const [options = ''] =
    /^export interface \w+Options\b.*?^}/ms.exec(textOf(`reference/contracts/${layer}.ts`)) ?? [];
  return [...options.matchAll(/^ {2}readonly (\w+): /gm)]
    .map(([, name]) => name!)
    .filter((name) => LAYERS.includes(name));
};

/** The arrows in the picture of the layers. */
const arrows = (): readonly string[] => {
  const [, picture = ''] =
    /```mermaid\n(flowchart TB\n.*?)```/s.exec(textOf('modules/README.md')) ?? [];
  return [...picture.matchAll(/^ {2}(\w+) -->(?:\|.*?\|)? (\w+)$/gm)]
    .map(([, from, to]) => `${from} to ${to}`)
    .sort();
};

/** Factories that note which layers they get. */
const notingLayers = (noted: Set<string>): NodeLayers => {
  const noting = Object.entries(referenceLayers).map(([layer, create]) => [
    layer,
    (options: object = {}): unknown => {
      for (const name of Object.keys(options)) {
        if (LAYERS.includes(name)) noted.add(`${name} to ${layer}`);
      }
      return (create as (given: object) => unknown)(options);
    },
  ]);
  return Object.fromEntries(noting) as NodeLayers;
};

describe('the house', () => {
  it('has no module next to a folder of its name', () => {
    const sources = CLONE_FILES.filter((name) =>
      /^(?:reference|labs|solutions)\/.+\.ts$/.test(name),
    );
    const isFolder = (module: string): boolean =>
      sources.some((name) => name.startsWith(`${module}/`));
    expect(sources.filter((name) => isFolder(name.slice(0, -3)))).toEqual([]);
  });

  it('has every room of the node on the map', () => {
    const [, map = ''] = textOf('reference/README.md').split(/^## The map$/m);
    const [, rooms = ''] = /^ {4}reference\/(.*?)\n\n/ms.exec(map) ?? [];
    const named = rooms
      .split('\n')
      .slice(1)
      .flatMap((line) => /^ +((?:[\w-]+(?:\/|\.ts) *)*)/.exec(line)?.[1]?.match(/\S+/g) ?? []);
    const there = readdirSync(`${ROOT}reference`, { withFileTypes: true })
      // The Finder of macOS leaves a file .DS_Store.
      .filter(({ name }) => !name.startsWith('.'))
      .map((entry) => (entry.isDirectory() ? `${entry.name}/` : entry.name));
    expect(['README.md', ...named].sort()).toEqual(there.sort());
  });

  it('has every folder of the harness on its map, and no path that is not there', () => {
    const map = textOf('labs/harness/README.md');
    const folders = CLONE_FILES.flatMap((file) => file.match(/(?<=^labs\/harness\/)[^/]+\//) ?? []);
    expect(new Set(map.match(/(?<=^\| `)[^`]+/gm))).toEqual(new Set(folders));
    const paths = map
      .match(/(?<=`)[\w.-]+\/[\w./-]*(?=`)/g)!
      .map((path) => (/^(?:labs|test)\//.test(path) ? path : `labs/harness/${path}`));
    expect(paths.filter((path) => !existsSync(`${ROOT}${path}`))).toEqual([]);
  });

  it('has every folder of the repository in the diagram of the architecture', () => {
    const [diagram] = /accTitle: The repository.*?```/s.exec(
      textOf('modules/manual/development.md'),
    )!;
    const folders = new Set(CLONE_FILES.flatMap((file) => file.match(/^[^/]+\//) ?? []));
    expect([...folders].filter((folder) => !diagram.includes(folder))).toEqual([]);
  });

  it('has a room, a contract and a factory for every layer', () => {
    expect(COURSE).toHaveLength(13);
    for (const layer of LAYERS)
      expect(textOf(`reference/layers/${layer}/${layer}.ts`)).toMatch(/^export const create\b/m);
    expect(Object.keys(referenceLayers).sort()).toEqual(
      LAYERS.filter((layer) => layer !== 'hierarchy').sort(),
    );
  });

  it('shows in the picture of the layers what each factory gets', () => {
    const given = LAYERS.flatMap((layer) => givenTo(layer).map((from) => `${from} to ${layer}`));
    expect(arrows()).toEqual(given.sort());
    const alone = LAYERS.filter(
      (layer) => !given.some((each) => each.split(' to ').includes(layer)),
    );
    const [, below = ''] = textOf('modules/README.md').split('Three layers get no other layer');
    for (const layer of alone) expect(below).toMatch(new RegExp(`_${layer}_`, 'i'));
    expect(alone).toHaveLength(3);
  });

  it('shows in the picture of the layers what a running node gives to each factory', async () => {
    const noted = new Set<string>();
    const layers = notingLayers(noted);
    await startCluster('the house', 1, { layersOf: () => layers });
    // Saved states are read before there is a node (`home/remembered.ts`).
    expect([...noted].sort()).toEqual(arrows().filter((arrow) => !arrow.endsWith(' to snapshot')));
  });

  it('shows in the picture of a payment what both nodes commit', async () => {
    const commits: string[][][] = [[], []];
    const hostOf = (index: number, host: Host): Host => {
      const commit: DurableStore['commit'] = (writes, done) => {
        commits[index]!.push(writes.map(({ key }) => key.split('/')[0]!));
        host.store.commit(writes, done);
      };
      return Object.assign(Object.create(host) as Host, {
        store: Object.assign(Object.create(host.store) as DurableStore, { commit }),
      });
    };
    const cluster = await startCluster('a payment', 2, { hostOf });
    const [bob, alice] = cluster.places.map(nodeOf);
    await run(cluster, 2_000);
    const paid = bob!.pay({ currency: 'hours', to: alice!.did, amount: 10n });
    await run(cluster, 2_000);
    expect(await paid).toMatchObject({ ok: true });
    expect(alice!.balances(ledgerTopic('hours')).get(alice!.did)).toBe(10n);

    const names = { record: 'record', arrival: 'arrival', balance: 'balances', merge: 'report' };
    const shown = [...textOf('modules/README.md').matchAll(/: commit (.+)$/gm)].map(([, parts]) =>
      parts!.replace('<br/>', ' ').split(', '),
    );
    const committed = commits.map((all) => {
      const kinds = new Set(all.find((keys) => keys.includes('record')));
      kinds.delete('format'); // Only the first commit of a store has this key.
      return [...kinds].map((kind) => names[kind as keyof typeof names] ?? kind);
    });
    expect(committed).toEqual(shown);
  });
});

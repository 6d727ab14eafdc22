/** The examples of the pages on monitoring and the control server work with promtool and a real server. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { readSettings } from '#reference/config.ts';
import { openOffline } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { startControl } from '#reference/daemon/serving/control.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { cleanUp, inProcess, temporary } from '#test/support/command.ts';
import { promtool, promtoolMissing } from '#test/support/promtool.ts';
import { readAlerts, TELEMETRY } from '#test/support/registry.ts';
import { matches, pageOf, sectionOf } from './page.ts';

const PAGE = 'monitoring';

afterAll(cleanUp);

const fencesIn = (heading: string): string[] =>
  [...sectionOf(PAGE, heading).matchAll(/^```\w+\n(.*?)^```/gms)].map(([, text = '']) => text);

const queries = matches(sectionOf(PAGE, 'Useful queries'), /^ {4}(.+)/gm);

describe.skipIf(promtoolMissing)('promtool', () => {
  const success = { code: 0, said: expect.stringContaining('SUCCESS') };

  it('takes the configuration, with the alert and the queries as rules', () => {
    const directory = temporary();
    const [config = ''] = fencesIn('Scrape a node with Prometheus');
    const rules = queries.map((expr, index) => ({ record: `query${index}`, expr }));
    const files = {
      'control.token': 'token',
      'my-alerts.yaml': fencesIn('Write an alert')[0]!,
      'queries.yaml': JSON.stringify({ groups: [{ name: 'queries', rules }] }),
      'prometheus.yml': `${config}  - my-alerts.yaml\n  - queries.yaml\n`
        .replace('/path/to/alice/', '')
        .replace('/path/to/reference/telemetry/', fileURLToPath(TELEMETRY)),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    const checked = promtool(['check', 'config', join(directory, 'prometheus.yml')]);
    expect(checked).toEqual(success);
    expect(matches(checked.said, /(\d+) rules found/g).map(Number)).toEqual([
      readAlerts().length,
      1,
      queries.length,
    ]);
  });
});

it('shows a request that a node answers as shown', async () => {
  const section = pageOf('control-server');
  const [body = ''] = matches(section, /-d '(.+)'/g);
  const [shown = ''] = matches(section, /^ {4}(\{.+)/gm);
  const directory = temporary();
  const bob = 'bob=did:key:z6MkpTHR8VNsBxYAAWHut2Geadd9jSwuBV8xRoAnwWsdvktH';
  await inProcess('init', 'network', 'x', 'name', 'alice', 'members', bob, 'data', directory);
  const node = await openOffline(homeAt(directory), referenceLayers, readSettings());
  const server = await startControl(node, 'token');
  try {
    const headers = { authorization: 'Bearer token' };
    const answer = await fetch(`http://${server.address}/rpc`, { method: 'POST', headers, body });
    expect(await answer.json()).toMatchObject(JSON.parse(shown));
  } finally {
    await server.close();
    await node.stop();
  }
});

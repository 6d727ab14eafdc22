/** The control server keeps the routes, JSON-RPC methods, parameters and fields of each release. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { methodNamed, methods } from '#reference/operations/methods.ts';
import {
  ownedHome,
  releasedCommands,
  runIn,
  today,
  type Commands,
} from '#test/support/released-commands.ts';
import {
  layoutOf,
  releasedFolder,
  releasedModule,
  VERSIONS,
  type Version,
} from '#test/support/released.ts';
import { describeSampled, isFirstOrLast } from '#test/support/variants.ts';
import { lost, namesIn } from './json-names.ts';

const methodsOf = async (version: Version) =>
  Object.entries(
    (
      await releasedModule<{ readonly methods: typeof methods }>(version, [
        layoutOf(version).methods,
      ])
    ).methods,
  );

/** The routes of a release, such as `GET /events`. They are not exported, so they are read from the stored source. */
const routesOf = (version: Version): readonly string[] => {
  const source = readFileSync(join(releasedFolder(version), layoutOf(version).routes), 'utf8');
  return source.match(/(?<=^ +')[A-Z]+ \/\w*(?=':)/gm) ?? [];
};

/** Runs Alice's node of a release with a program. Gives a function that sends it a request. */
const serve = async (version: Version, program: Commands) => {
  const home = await ownedHome(version, 'alice');
  await runIn(program, home);
  const { address, token } = JSON.parse(readFileSync(join(home, 'control.json'), 'utf8')) as {
    readonly address: string;
    readonly token: string;
  };
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  return (route: string, body: object = {}): Promise<Response> => {
    const [method = '', path = ''] = route.split(' ');
    return fetch(`http://${address}${path}`, {
      method,
      headers,
      ...(method === 'POST' && { body: JSON.stringify(body) }),
    });
  };
};
type Send = Awaited<ReturnType<typeof serve>>;

const headOf = async (send: Send, route: string) => {
  const { status, headers, body } = await send(route);
  await body?.cancel();
  return { route, status, type: headers.get('content-type') };
};

/** The answer to a call without parameters: a result, or a refusal with its code and status. */
const call = async (send: Send, method: string) => {
  const response = await send('POST /rpc', { jsonrpc: '2.0', id: 1, method });
  const answer = (await response.json()) as {
    readonly error?: { readonly code: number; readonly data?: unknown };
  };
  return { refusal: [answer.error?.code, answer.error?.data], names: namesIn(answer) };
};

/** The names of the parameters of a method, and those that a call must have. */
const parametersOf = ({ params }: { readonly params: z.ZodType }) => {
  const { properties = {}, required = [] } = z.toJSONSchema(params, {
    io: 'input',
    unrepresentable: 'any',
  });
  return { names: Object.keys(properties), required };
};

describe.each(VERSIONS)('the control server of %s', (version) => {
  it('has lost no method and no parameter, and requires no new parameter', async () => {
    for (const [name, method] of await methodsOf(version)) {
      expect(methodNamed(name), `the method ${name}`).toBeDefined();
      const [then, now] = [parametersOf(method), parametersOf(methods[methodNamed(name)!])];
      const changes = [...lost(then.names, now.names), ...lost(now.required, then.required)];
      expect({ name, changes }).toEqual({ name, changes: [] });
    }
  });
});

describeSampled(VERSIONS, isFirstOrLast)('the running server of %s', (version) => {
  it('answers each route and each method as it did', async () => {
    const [theirs, ours] = [
      await serve(version, await releasedCommands(version)),
      await serve(version, today),
    ];
    expect(routesOf(version)).toContain('POST /rpc');
    for (const [name, { changes }] of await methodsOf(version)) {
      // A change goes on after its answer, so later answers would differ by chance.
      if (changes) continue;
      const [then, now] = [await call(theirs, name), await call(ours, name)];
      const kept = { name, refusal: now.refusal, lost: lost(then.names, now.names) };
      expect.soft(kept).toEqual({ name, refusal: then.refusal, lost: [] });
    }
    // The route that stops the node comes last.
    const isStop = (route: string): number => Number(route === 'POST /stop');
    for (const route of routesOf(version).toSorted((left, right) => isStop(left) - isStop(right))) {
      expect(await headOf(ours, route)).toEqual(await headOf(theirs, route));
    }
  });
});

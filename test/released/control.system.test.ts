/** The control server keeps the routes, JSON-RPC methods, parameters and fields of the release. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import * as z from 'zod';
import { methods } from '#reference/operations/methods.ts';
import {
  ownedHome,
  releasedCommands,
  runIn,
  today,
  type Commands,
} from '#test/support/released-commands.ts';
import { RELEASE, releasedFolder, releasedModule } from '#test/support/released.ts';
import { lost, namesIn } from './json-names.ts';

const released = await releasedModule<{ readonly methods: typeof methods }>(
  'operations/methods.ts',
);

/** The routes of the release, such as `GET /events`. They are not exported, so they are read from the stored source. */
const ROUTES =
  readFileSync(join(releasedFolder(), 'reference/daemon/serving/control.ts'), 'utf8').match(
    /(?<=^ +')[A-Z]+ \/\w*(?=':)/gm,
  ) ?? [];

/** Runs Alice's node with a program. Gives a function that sends it a request. */
const serve = async (program: Commands) => {
  const home = await ownedHome(RELEASE, 'alice');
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

it('has lost no method and no parameter, and requires no new parameter', async () => {
  for (const [name, method] of Object.entries(released.methods)) {
    expect(Object.keys(methods)).toContain(name);
    const [then, now] = [parametersOf(method), parametersOf(methods[name])];
    const changes = [...lost(then.names, now.names), ...lost(now.required, then.required)];
    expect({ name, changes }).toEqual({ name, changes: [] });
  }
});

it('answers each route and each method as it did', async () => {
  const [theirs, ours] = [await serve(await releasedCommands()), await serve(today)];
  expect(ROUTES).toContain('POST /rpc');
  for (const [name, { changes }] of Object.entries(released.methods)) {
    // A change goes on after its answer, so later answers would differ by chance.
    if (changes) continue;
    const [then, now] = [await call(theirs, name), await call(ours, name)];
    const kept = { name, refusal: now.refusal, lost: lost(then.names, now.names) };
    expect.soft(kept).toEqual({ name, refusal: then.refusal, lost: [] });
  }
  // The route that stops the node comes last.
  const isStop = (route: string): number => Number(route === 'POST /stop');
  for (const route of ROUTES.toSorted((left, right) => isStop(left) - isStop(right))) {
    expect(await headOf(ours, route)).toEqual(await headOf(theirs, route));
  }
});

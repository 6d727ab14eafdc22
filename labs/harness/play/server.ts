/**
 * The HTTP server of the `play` page. It serves the page, and runs steps for the person who started the command.
 *
 *   GET  /          the page, with its initial data
 *   POST /play      { steps, whose }: the result of the steps
 *   POST /keep      { steps, whose }: writes them into the learner's schedules, shrunk if they fail
 *   GET  /standing  the lab's first checks that do not pass
 *   GET  /saved     a line for each save of a code file, as long as the command runs
 *
 * The token follows the # of the address. A browser does not send that part to any server, and the page removes it from
 * the address bar.
 */
import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { Fault } from '#contracts/faults.ts';
import { readBody, reply, type Route, startGuarded } from '#reference/daemon/serving/guard.ts';
import { servedPage } from '#reference/daemon/serving/page/page.ts';
import type { PageBundle } from '#reference/picture/document.ts';
import { createLatest, REPLACED } from './latest.ts';
import type { Beginning, PlayWorld } from './world.ts';

/** A schedule of the longest kind has some kilobytes. */
export const BODY_BYTES_MAX = 65_536;
/** The most steps that one schedule may have. */
export const STEPS_MAX = 500;
/** A `repeat` holds several steps in one. */
export const STEP_CHARACTERS_MAX = 200;
/** The most browser tabs that can be notified of saves. */
const TABS_MAX = 16;

export interface PlayServer {
  /** The address with its token, for the person's browser. */
  readonly address: string;
  close(): Promise<void>;
}

export interface PlayServerOptions {
  readonly world: PlayWorld;
  readonly page: PageBundle;
  readonly beginning: Beginning;
  readonly died?: (reason: Error) => void;
}

interface Asked {
  readonly steps: readonly string[];
  readonly whose: 'mine' | 'reference';
}

const usage = (message: string): Fault => new Fault('usage', message);

/** Parses the body of a request. @throws Fault `usage` if it is not valid. */
const readAsked = (body: Buffer): Asked => {
  let value: unknown;
  try {
    value = JSON.parse(body.toString());
  } catch {
    throw usage('expected JSON');
  }
  const { steps, whose = 'mine' } = new Object(value) as { [name: string]: unknown };
  const isStep = (step: unknown): step is string =>
    typeof step === 'string' && step.length <= STEP_CHARACTERS_MAX;
  if (!Array.isArray(steps) || steps.length > STEPS_MAX || !steps.every(isStep)) {
    throw usage(`expected \`steps\`, a list of at most ${STEPS_MAX} steps`);
  }
  if (whose !== 'mine' && whose !== 'reference') {
    throw usage('expected `whose`, "mine" or "reference"');
  }
  return { steps, whose };
};

/** Makes the streams that send a line for each save. When its stream ends, a tab knows that the command has ended. */
const createSaves = () => {
  const tabs = new Set<ServerResponse>();
  const serve: Route = (_request, response) => {
    if (tabs.size >= TABS_MAX) {
      reply(response, 503, { error: `${TABS_MAX} tabs are enough` });
      return;
    }
    response.writeHead(200, { 'content-type': 'text/plain', 'cache-control': 'no-store' });
    response.write('here\n');
    tabs.add(response);
    response.on('close', () => tabs.delete(response));
  };
  return {
    serve,
    tell: () => tabs.forEach((tab) => tab.write('saved\n')),
    close: () => tabs.forEach((tab) => tab.end()),
  };
};

/** Serves the page and its world on a port that the kernel chooses. */
export const startPlayServer = async (options: PlayServerOptions): Promise<PlayServer> => {
  const { world, page, beginning, died } = options;
  const token = randomBytes(32).toString('base64url');
  const runLatest = createLatest();
  const saves = createSaves();

  /** Answers with what `act` gives, unless a newer request takes its place. */
  const answering =
    (act: (asked: Asked) => Promise<unknown>): Route =>
    async (request, response) => {
      const body = await readBody(request, response, BODY_BYTES_MAX);
      if (body === undefined) return;
      try {
        const asked = readAsked(body);
        const answer = await runLatest(() => act(asked));
        if (answer === REPLACED) reply(response, 409, { error: 'a newer request took its place' });
        else reply(response, 200, answer);
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        reply(response, 400, { error: error.message });
      }
    };

  const server = await startGuarded({
    routes: {
      'GET /': (_request, response) => {
        const { headers, body } = servedPage(page, 'Play', beginning);
        response.writeHead(200, headers).end(body);
      },
      'POST /play': answering(({ steps, whose }) => world.play(steps, whose)),
      'POST /keep': answering(({ steps, whose }) => world.keep(steps, whose)),
      'GET /standing': async (_request, response) => reply(response, 200, await world.standing()),
      'GET /saved': saves.serve,
    },
    openRoutes: ['GET /'],
    token,
    tokenWords: 'the token of the address that the command printed',
    died,
  });
  const unfollow = world.saved(saves.tell);
  return {
    address: `http://${server.address}/#${token}`,
    close() {
      unfollow();
      saves.close();
      return server.close();
    },
  };
};

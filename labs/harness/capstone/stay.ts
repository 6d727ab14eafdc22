/**
 * Implements `npm run lab capstone stay`: after a pass, the three real nodes keep running until Ctrl-C, with the demo's
 * live page.
 */
import { setTimeout } from 'node:timers/promises';
import { controlsOf, startDemoPage } from '#reference/commands/demo-page.ts';
import type { Actor } from '#reference/commands/node-process.ts';
import { dataWords } from '#reference/daemon/home/home.ts';
import { pageOf } from '#reference/daemon/serving/client.ts';
import { openInBrowser } from '#reference/picture/show.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import type { CommandContext } from '../context/context.ts';
import { fieldLine, hanging, nextLine } from '../context/layout.ts';
import { endOnSignals } from '../context/signals.ts';
import { NODE } from '../graft/limits.ts';
import type { Cast } from '../graft/story.ts';
import {
  readTrouble,
  troubleOfEnd,
  troubleWords,
  type Grafted,
  type Trouble,
} from '../graft/trouble.ts';
import type { StageOutcome } from './stages.ts';

const POLL_MS = 100;
const INDENT = '     ';

/** Runs the stage with real nodes (the day). If it passes, its nodes run until `afterPass` resolves. */
type Day = (
  afterPass?: (cast: Cast, outcome: StageOutcome) => Promise<void>,
) => Promise<StageOutcome>;

/**
 * Runs `day` with these layers, and returns its outcome. If it has passed, its nodes still run. `keep` is the command
 * for a permanent node, from `keepCommand`.
 */
export type KeepNodes = (
  grafts: readonly Grafted[],
  day: Day,
  keep: string | undefined,
) => Promise<StageOutcome>;

interface KeptNodes {
  readonly cast: Cast;
  readonly grafts: readonly Grafted[];
  readonly keep: string | undefined;
  /** Ends the processes and removes their folder. */
  stop(): Promise<unknown>;
}

/** Returns why a node has failed. Returns undefined for a node that runs, and for one that a person has stopped. */
const troubleOf = (actor: Actor): Trouble | undefined =>
  actor.lastWords().map(readTrouble).find(Boolean) ?? troubleOfEnd(actor.ended, NODE);

const invitation = (
  { yours, ann }: Cast,
  address: string,
  keep: string | undefined,
): readonly string[] => {
  const command = (words: string): string =>
    `${commandsHere(`npm run node ${words}`)}${dataWords(yours.home)}`;
  return [
    '',
    ...hanging(INDENT, 'The three nodes run until Ctrl-C. Pay, or cut the network, in a browser:'),
    fieldLine('page', address),
    ...hanging(INDENT, 'Or use your node from a second terminal:'),
    fieldLine('pay', command(`pay ${ann.name} 2.50`)),
    fieldLine('look', command('balances')),
    ...hanging(
      INDENT,
      `Their data is temporary, and Ctrl-C removes it.${keep ? ' For a node that you keep:' : ''}`,
    ),
    nextLine(keep ?? 'npm run lab'),
  ];
};

/** Serves the page until a signal arrives or a learner's layer fails. Returns the exit code. */
const serve = async (
  { cast, grafts, keep }: KeptNodes,
  { say, paint }: CommandContext,
): Promise<number> => {
  const interruption = new AbortController();
  // The handlers are not removed, because npm passes Ctrl-C on a second time.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => interruption.abort());
  }
  // The button of the page cuts off the last node.
  const page = await startDemoPage(await controlsOf([cast.ann, cast.ben, cast.yours]));
  try {
    say(...invitation(cast, pageOf(page), keep));
    await openInBrowser(pageOf(page));
    while (!interruption.signal.aborted) {
      const trouble = cast.grafted.map(troubleOf).find(Boolean);
      if (trouble) {
        say(
          '',
          ...hanging('FAIL  ', 'one of your layers failed after the pass, so the nodes stop').map(
            paint.bad,
          ),
          fieldLine('saw', troubleWords(trouble, grafts)),
        );
        return EXIT.failed;
      }
      await setTimeout(POLL_MS);
    }
    return EXIT.ok;
  } finally {
    await page.close();
  }
};

/**
 * Runs the capstone, and keeps its nodes running if all stages pass. Returns the exit code, which is 0 if Ctrl-C then
 * stops the nodes.
 */
export const stayAfter = async (
  capstone: (keepNodes: KeepNodes) => Promise<number>,
  context: CommandContext,
): Promise<number> => {
  let kept: KeptNodes | undefined;
  const keepNodes: KeepNodes = (grafts, day, keep) =>
    new Promise((resolve, reject) => {
      const ended = day(
        (cast, outcome) =>
          new Promise((release) => {
            const stop = (): Promise<unknown> => {
              release();
              return ended;
            };
            kept = { cast, grafts, keep, stop };
            resolve(outcome);
          }),
      );
      ended.then(resolve, reject);
    });

  const listenNoMore = endOnSignals();
  try {
    const code = await capstone(keepNodes);
    if (code !== EXIT.ok) return code;
    if (!kept) {
      const reason = 'No node keeps running, because only the swarm runs these layers.';
      context.say(...hanging(INDENT, reason), nextLine('npm run lab'));
      return code;
    }
    listenNoMore();
    return await serve(kept, context);
  } finally {
    await kept?.stop();
  }
};

/**
 * Runs `npm run lab NN play`: serves a local page on which the learner's nodes run, and on which the learner decides
 * what happens to each message. It ends with Ctrl-C.
 */
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { bundlePage } from '#reference/picture/document.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { hasReference, type FolderSubject } from '../context/places.ts';
import { beginningFor } from './lab-rules.ts';
import { openWorld } from './open-world.ts';
import { hasDisplay, openPrivately, remoteLines } from './opening.ts';
import type { Rules } from './rules.ts';
import { startPlayServer } from './server.ts';

export interface Playing {
  readonly lab: Lab;
  readonly subject: FolderSubject;
  readonly context: Pick<CommandContext, 'say' | 'note' | 'places'>;
  readonly rules: Rules;
}

const PAGE = fileURLToPath(new URL('./page/main.tsx', import.meta.url));

/** Waits for the first signal that asks this process to end. Throws if the server fails first. */
const untilEnded = async (died: Promise<Error>): Promise<void> => {
  const listening = new AbortController();
  const { signal } = listening;
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'].map((name) => once(process, name, { signal }));
  for (const each of signals) each.catch(() => undefined);
  const found = await Promise.race([died, ...signals]);
  listening.abort();
  if (found instanceof Error) throw found;
};

/**
 * Serves the page until a signal ends it. The caller must leave the signals to this function, so that it can notify the
 * page and clean up.
 *
 * @returns the exit code.
 */
export const play = async (playing: Playing): Promise<number> => {
  const { lab, subject, context, rules } = playing;
  const page = await bundlePage(PAGE);
  const world = openWorld({ lab, subject, rules, note: context.note });
  const { promise: broken, resolve: died } = Promise.withResolvers<Error>();
  const beginning = {
    ...beginningFor(lab, rules, !hasReference(lab)),
    commands: {
      play: commandsHere(`npm run lab ${lab.number} play${subject.words}`),
      test: commandsHere(`npm run lab ${lab.number}${subject.words}`),
      replay: commandsHere('npm run lab replay'),
    },
  };
  try {
    const server = await startPlayServer({ world, page, beginning, died: (why) => died(why) });
    const { address } = server;
    let forget: (() => Promise<void>) | undefined;
    try {
      context.say(
        `play      ${address}`,
        '          Your code runs here, and the page shows it. Ctrl-C ends it.',
      );
      // From here on, a signal ends the command cleanly, and the redirect file is removed.
      const ended = untilEnded(broken);
      ended.catch(() => undefined);
      if (hasDisplay(process.env, process.platform)) {
        forget = await openPrivately(address, context.places.state);
      } else context.say(...remoteLines(address, process.env));
      await ended;
    } finally {
      await forget?.();
      await server.close();
    }
  } finally {
    // The process is about to end, so it does not wait for a grading that is still running.
    void world.close();
  }
  return 0;
};

/** A running node at a terminal: `watch` prints what happens on it, `page` names the live page. */
import chalk from 'chalk';
import { accepted } from '#contracts/outcome.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { nobodyRuns } from '#reference/daemon/home/running-nodes.ts';
import { blockedPortAdvice, isBlockedPort } from '#reference/daemon/serving/blocked-ports.ts';
import {
  callNode,
  pageOf,
  portOf,
  readControl,
  watchNode,
  type Control,
  type Heard,
} from '#reference/daemon/serving/client.ts';
import { isSilent, resumeAdvice, warningOfSilence } from '#reference/daemon/serving/silence.ts';
import type { EventView } from '#reference/operations/events.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { printError, printLine, printWarning } from '#reference/terminal/print.ts';
import { show, subcommand } from '../subcommand.ts';
import { createPrinter } from './printing.ts';

const controlOf = async (home: Home): Promise<Control> => {
  const control = await readControl(home.controlPath);
  if (!control) throw await nobodyRuns(home);
  return control;
};

export const page = subcommand({
  summary: 'prints the local address of the live page',
  async run(home, args) {
    const control = await controlOf(home);
    const port = portOf(control);
    if (isBlockedPort(port)) printError(`${chalk.yellow('warning')}: ${blockedPortAdvice(port)}`);
    if (await isSilent(control)) {
      printWarning(`the page opens only when the node answers again. ${resumeAdvice(control)}`);
    }
    return show(accepted({ page: pageOf(control) }), args, ({ page: address }) => [address]);
  },
});

/** Between the end of a stream and the next try. */
const RESUME_MS = 500;

/** A stream that broke is taken up again where it ended, as long as the node is there. */
const runWatch = async (home: Home, args: ParsedArgs): Promise<number> => {
  const control = await controlOf(home);
  // A wrong address is known at once, not after the first event.
  await warningOfSilence(control, callNode(control, 'network.status'));
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.once(signal, () => stop.abort());
  }
  let after = '';
  const printForPeople = createPrinter(printLine);
  const print: Heard = (event, id) => {
    after = id || after;
    if (args.values.has('json')) console.log(JSON.stringify(event));
    else printForPeople(event as EventView);
  };
  while (!stop.signal.aborted) {
    await watchNode(control, print, stop.signal, after);
    if (stop.signal.aborted) break;
    await new Promise((resolve) => setTimeout(resolve, RESUME_MS));
    // Throws where it is gone: there is nothing more to see.
    await warningOfSilence(control, callNode(control, 'network.status'));
  }
  return EXIT.ok;
};

export const watch = subcommand({
  summary: 'prints the events of the node until Ctrl-C',
  run: runWatch,
});

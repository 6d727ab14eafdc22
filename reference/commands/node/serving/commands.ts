/**
 * The commands `node watch`, which prints the events of a running node, and `node page`, which prints the address of
 * its live page.
 */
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

/** The pause between the end of an event stream and the next attempt. */
const RESUME_MS = 500;

/** Prints the node's events. A stream that broke is resumed where it ended, as long as the node runs. */
const runWatch = async (home: Home, args: ParsedArgs): Promise<number> => {
  const control = await controlOf(home);
  // This call reports a wrong address at once, without waiting for the first event.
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
    // This throws if the node is gone, which ends the command.
    await warningOfSilence(control, callNode(control, 'network.status'));
  }
  return EXIT.ok;
};

export const watch = subcommand({
  summary: 'prints the events of the node until Ctrl-C',
  run: runWatch,
});

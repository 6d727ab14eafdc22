/**
 * Implements `npm run lab 15 graft`: runs the learner's Raft in three processes, with their files in a temporary
 * folder. However the run ends, every process is ended and the folder is removed.
 */
import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import chalk from 'chalk';
import { Fault } from '#contracts/faults.ts';
import { chooseTransport } from '#reference/commands/local-cluster.ts';
import { TRANSPORT_NAMES } from '#reference/daemon/transports.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { printLine } from '#reference/terminal/print.ts';
import { wordsToRun } from '#start/built.mjs';
import { discardFolder } from '#start/busy-files.mjs';
import { COLUMNS_MAX, field, fieldLine, hanging, nextLine, wrap } from '../../context/layout.ts';
import { signalsHandled } from '../../context/signals.ts';
import type { BundledLab } from '../../grading/others.ts';
import { whereIs } from '../../grading/where.ts';
import { commandOf, fail, print, whereText, type Naming } from '../../naming.ts';
import { throwIfOfDisk } from '../disk-errors.ts';
import { troubleWords, type Grafted } from '../trouble.ts';
import { createCluster, Ended, Unstored, type Ending, type Server } from './cluster.ts';
import type { Failure } from './protocol.ts';
import { showLoss, tell, type Say } from './story.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const endingOf = (error: unknown): Ending => {
  if (error instanceof Ended) return error.ending;
  throw error;
};

/** Runs the scenario of `story.ts`. Returns why it ended early, if it did. */
export const playCluster = async (
  { lab, bundle: { script, filename } }: BundledLab,
  say: Say,
): Promise<Ending | void> => {
  const transport = await chooseTransport(printLine);
  const words = wordsToRun('labs/harness/graft/cluster/server.ts');
  const controller = new AbortController();
  const interrupt = (): void => controller.abort();
  for (const signal of SIGNALS) process.on(signal, interrupt);
  const directory = mkdtempSync(join(tmpdir(), 'murmuration-graft-'));
  const setup = {
    graft: { lab: lab.number, script, filename },
    transport,
    directory,
    token: randomUUID(),
  };
  const options = { words, setup, interruption: controller.signal, say };
  let cluster = createCluster(options);
  // A closed output pipe can end this process in the middle of the run.
  const endNow = (): void => {
    void cluster.kill();
    discardFolder(directory);
  };
  process.once('exit', endNow);
  const restartUnstored = async (error: unknown): Promise<never> => {
    await cluster.kill();
    if (!(error instanceof Unstored)) throw error;
    cluster = createCluster(options);
    return showLoss(cluster, error, say);
  };
  try {
    const ending = await tell(cluster, TRANSPORT_NAMES[transport], say)
      .catch(restartUnstored)
      .catch(endingOf);
    // Ctrl-C also ends the servers, and their exit may be reported before this process handles the signal.
    await signalsHandled();
    return controller.signal.aborted ? { how: 'interrupted' } : ending;
  } finally {
    await cluster.kill();
    discardFolder(directory);
    process.off('exit', endNow);
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
};

const printedLines = (server: Server | undefined): string[] =>
  server?.printed.length
    ? [
        `${server.name} printed:`,
        ...server.printed.flatMap((line) => wrap(`  ${line}`, COLUMNS_MAX, 1)),
      ]
    : [];

const failureLines = (failure: Failure, { subject, bundle, pathOf }: Grafted): string[] => {
  const { headline, saw, expected, because, trace = [], place } = failure;
  const named = whereIs(subject, bundle.texts, place);
  // The learner may have renamed the functions of the stub.
  const where =
    named.line > 1 ? named : whereIs(subject, bundle.texts, { ...place, symbol: 'create' });
  return [
    ...hanging('', headline).map((line) => chalk.red(line)),
    ...field('saw', saw, 4),
    ...field('expected', expected, 2),
    ...field('because', because),
    ...trace.flatMap(({ text, mark }) => hanging('     ', mark ? `${text} <- ${mark}` : text)),
    fieldLine('where', whereText(where, pathOf)),
  ];
};

/** Runs the scenario, prints how it ended, and returns the exit code. Throws `environment` if the computer failed. */
export const performCluster = async (naming: Naming, graft: Grafted, say: Say): Promise<number> => {
  const ending = await playCluster(graft, say);
  if (!ending && graft.failing?.length) {
    say(`done: this run did not reach the mistake that ${graft.failing[0]} finds`);
    print(nextLine(commandOf(naming)));
    return EXIT.ok;
  }
  if (!ending) {
    say(chalk.green.bold('done: your Raft ran in three real servers, and lost nothing'));
    print(nextLine('npm run lab'));
    return EXIT.ok;
  }
  switch (ending.how) {
    case 'interrupted':
      say('interrupted');
      return EXIT.interrupted;
    case 'failed':
      return fail(
        naming,
        [...printedLines(ending.server), ...failureLines(ending.failure, graft)],
        EXIT.failed,
      );
    case 'trouble': {
      const { trouble, server } = ending;
      const lines = [
        chalk.red(troubleWords(trouble, [graft], server.name)),
        ...printedLines(server),
      ];
      return fail(naming, lines, trouble.kind === 'unfinished' ? EXIT.unfinished : EXIT.failed);
    }
    case 'environment':
      throwIfOfDisk(ending.reason);
      throw new Fault('environment', `The run has no verdict on your code: ${ending.reason}`);
  }
};

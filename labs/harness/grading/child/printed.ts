/**
 * Provides the console of the code under test, in the grader's child (a process or Web Worker). The console captures
 * output up to a limit, to be shown with the check. A simulated network (a "world") that runs in the child also
 * receives the output immediately while it calls a node. Outside a child, the normal console is used, and a world
 * receives nothing.
 */
import { chargeSlowCall } from '../../checks/step-counter.ts';
import { heard, isQuiet, textOf } from '../../world/hearing.ts';
import type { ConsoleOutput } from '../wire.ts';

export interface Printer {
  readonly console: { readonly [method: string]: (...values: unknown[]) => void };
  /** Returns the output since the last call, if there is any, with a note on how much was truncated. */
  take(): ConsoleOutput;
}

const PRINTS = 'debug dir error info log table trace warn'.split(' ');
const SILENT = `clear count countReset dirxml group groupCollapsed groupEnd profile profileEnd time
  timeEnd timeLog timeStamp`.split(/\s+/);

export const createPrinter = (charactersMax: () => number): Printer => {
  let kept = '';
  let cut = 0;
  /** The most recent output of nodes, in whole lines, because the line just before a failure is the most useful. */
  let byNodes: string[] = [];
  let byNodesCharacters = 0;
  const print = (...values: unknown[]) => {
    chargeSlowCall();
    if (isQuiet()) return;
    const byNode = heard(values);
    if (byNode !== undefined) {
      byNodes.push(`${byNode}\n`.slice(0, charactersMax()));
      byNodesCharacters += byNodes.at(-1)!.length;
    }
    while (byNodesCharacters > charactersMax()) byNodesCharacters -= byNodes.shift()!.length;
    const line = `${textOf(values)}\n`;
    const room = Math.max(0, charactersMax() - kept.length);
    kept += line.slice(0, room);
    cut += Math.max(0, line.length - room);
  };
  const methods = [
    ...PRINTS.map((name) => [name, print] as const),
    ...SILENT.map((name) => [name, () => {}] as const),
    ['assert', (held: unknown, ...values: unknown[]) => void (held || print(...values))] as const,
  ];
  return {
    console: Object.fromEntries(methods),
    take() {
      if (kept === '') return {};
      const printed = cut === 0 ? kept : `${kept}\n(${cut} more characters were printed)\n`;
      const taken = { printed, ...(byNodes.length > 0 && { printedByNodes: byNodes.join('') }) };
      kept = '';
      cut = 0;
      byNodes = [];
      byNodesCharacters = 0;
      return taken;
    },
  };
};

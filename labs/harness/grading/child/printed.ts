/**
 * The console of the code under test: what it prints is kept, up to a limit, and shown with its check.
 * The child makes it. A world that runs in the child hears at once what is printed while it calls a node;
 * in any other process the console is the usual one, and nothing is heard.
 */
import { heard, isQuiet, textOf } from '../../world/hearing.ts';
import type { ConsoleOutput } from '../wire.ts';

// Labs that teachers wrote for a release import these from here.
export { quietly, textOf, whileHearing } from '../../world/hearing.ts';

export interface Printer {
  readonly console: { readonly [method: string]: (...values: unknown[]) => void };
  /** What was printed since the last call, if anything, and how much was cut. */
  take(): ConsoleOutput;
}

const PRINTS = 'debug dir error info log table trace warn'.split(' ');
const SILENT = `clear count countReset dirxml group groupCollapsed groupEnd profile profileEnd time
  timeEnd timeLog timeStamp`.split(/\s+/);

export const createPrinter = (charactersMax: () => number): Printer => {
  let kept = '';
  let cut = 0;
  /** The last of it, whole: the line before a failure says most. */
  let byNodes: string[] = [];
  const print = (...values: unknown[]) => {
    if (isQuiet()) return;
    const byNode = heard(values);
    if (byNode !== undefined) byNodes.push(`${byNode}\n`.slice(0, charactersMax()));
    while (byNodes.join('').length > charactersMax()) byNodes.shift();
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
      return taken;
    },
  };
};

/**
 * Runs a program in a worker, and reports what it prints, and the `recording` that it exports. The program has ended
 * when its top level has ended.
 */
import { unsupported } from '../../../../labs/workbench/stand-ins/unsupported.ts';
import { report } from './report.ts';

const textOf = (value: unknown): string =>
  typeof value === 'object' ? unsupported('printing an object') : String(value);

Object.assign(console, {
  log: (...values: unknown[]) => report({ on: 'print', text: `${values.map(textOf).join(' ')}\n` }),
});

const { recording } = await import('program');
if (recording) report({ on: 'draw', recording });
report({ on: 'end' });

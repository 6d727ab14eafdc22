/** The help of `npm run sim`. */
import { canaries } from '#reference/sim/canary/canary.ts';
import { SCENARIOS } from '#reference/sim/council/scenarios.ts';
import { NEMESES } from '#reference/sim/nemesis/draw.ts';
import { EXIT } from '../../terminal/exit.ts';
import { explained, fitted } from '../../terminal/fitted.ts';
import { describeWords } from '../../terminal/words.ts';
import { NEVER_AGREED, NOTHING_TRIED, optionSpec } from './words.ts';

const summaryLines = (list: {
  readonly [name: string]: { readonly summary: string };
}): string[] => {
  const width = Math.max(...Object.keys(list).map((name) => name.length));
  return Object.entries(list).flatMap(([name, { summary }]) => explained(name, summary, width));
};

/** What each exit code of the command means. */
const EXITS: { readonly [code: number]: string } = {
  [EXIT.ok]: 'every law held, or the canary was caught',
  [EXIT.failed]: 'a law was broken, or a canary was not caught',
  [EXIT.inconclusive]: NOTHING_TRIED,
  [EXIT.defect]: 'the simulator or a node threw an error',
  [EXIT.stalled]: NEVER_AGREED,
  [EXIT.usage]: 'usage error',
  [EXIT.interrupted]: 'stopped by Ctrl-C',
};

/** The text that `npm run sim help` prints. */
export const help = (): string =>
  [
    ...fitted(['npm run sim [OPTIONS]: runs real nodes with a simulated network, disk and clock.']),
    '',
    ...describeWords(optionSpec),
    '',
    'Nemeses (faults around the nodes):',
    ...summaryLines(NEMESES),
    '',
    'Scenarios (events in a council):',
    ...summaryLines(SCENARIOS),
    '',
    'Canaries (planted bugs):',
    ...summaryLines(canaries),
    '',
    'Exit codes:',
    ...Object.entries(EXITS).flatMap(([code, meaning]) => explained(code, meaning, 3)),
  ].join('\n');

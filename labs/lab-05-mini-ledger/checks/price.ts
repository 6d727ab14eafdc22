/**
 * What a past costs: the time and the memory that a long history takes. Both are shown, and not judged. The time is that
 * of the processor, because a busy machine makes the other one longer.
 */
import type { Past } from '#given/lab-05-mini-ledger';
import { heldByEach } from '#labs/harness/checks/memory.ts';
import { createRandom } from '#reference/sim/random.ts';
import { drawMoves, entriesOf } from './history.ts';

// Taken now: later there may be no global of this name.
const { cpuUsage } = process;

const ENTRIES = 400;
const AUTHORS = Array.from({ length: 10 }, (_, index) => `member${index}`);

/** `80 ms and 0.2 MB`. */
export type Price = string;

export const priceText = `${ENTRIES} entries by 10 authors`;

const sizeText = (bytes: number): string =>
  bytes < 50_000 ? 'less than 0.1 MB' : `${(bytes / 1e6).toFixed(1)} MB`;

/** Runs until the engine has made the code fast, or until it has taken so long. */
const RUNS = 4;
const ENOUGH_MS = 60;

/** Asks and keeps each entry, as a ledger does. */
export const priceOf = (createPast: () => Past): Price => {
  const moves = drawMoves(createRandom('price'), ENTRIES, () => ({ hours: 1 }), AUTHORS, 0.2);
  const entries = entriesOf(moves);
  const fill = (): { readonly past: Past; readonly tookMs: number } => {
    const past = createPast();
    const before = cpuUsage();
    for (const entry of entries) {
      past.balance(entry.links, entry.author);
      past.keep(entry, true);
    }
    const { user, system } = cpuUsage(before);
    return { past, tookMs: (user + system) / 1_000 };
  };
  const times: number[] = [];
  while (times.length < RUNS && times.reduce((sum, each) => sum + each, 0) < ENOUGH_MS) {
    times.push(fill().tookMs);
  }
  const bytes = heldByEach(1, () => fill().past);
  return `${Math.max(1, Math.round(Math.min(...times)))} ms and ${sizeText(bytes)}`;
};

/**
 * The store: the newest state on a disk that can lose power at
 * any moment.
 *
 * The lab page lists the five calls of a disk. Which files you use,
 * and in which order you write, sync and rename them, is your decision.
 * Call `seal` and `unseal` for the bytes of a file, so that a slip
 * there costs no points here.
 */
import { todo } from '#checkpoint';
import type { Disk } from '#given/lab-10-snapshot';
import { seal, unseal } from './bytes.ts';

/**
 * 10.3 to 10.6 Saves a state.
 *
 * When this returns, `load` gives this state, even if the power is cut
 * in the next moment. If the power is cut before, `load` gives this
 * state or the one before, and never anything else. If the disk refuses
 * a call, this throws, unless it makes the state durable in another
 * way, and one of the two states is still there. The next save keeps
 * the same promises, also after several saves in a row that a refused
 * call, a power cut or SIGKILL has ended.
 *
 * The one before is the state that `load` gave before this save. After
 * SIGKILL or a refused call, this state may be only in the page cache,
 * and a power cut may take it away. Then `load` gives the state of the
 * last save that returned, or a newer one, and never an older one.
 */
export const save = (disk: Disk, text: string): void => {
  return todo('10.3');
};

/**
 * 10.3 The newest state that was saved, or `undefined` if there
 * is none.
 *
 * The program may have been started again since then: only what is on
 * the disk is left of it.
 */
export const load = (disk: Disk): string | undefined => {
  return todo('10.3');
};

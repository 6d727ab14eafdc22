/**
 * Chooses the command that a passed capstone suggests, with which the learner runs a permanent node with their layers.
 */
import { existsSync } from 'node:fs';
import type { Lab } from '#labs/catalog.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { quoted } from '#reference/terminal/text.ts';
import { objectionTo } from '../graft/layer-labs.ts';

/**
 * Returns the command that starts the node, or that first creates what its data directory (`home`) lacks. Returns
 * undefined if such a node can run none of these labs.
 *
 * @param areAll Whether these are all labs that the learner has passed.
 */
export const keepCommand = (
  labs: readonly Lab[],
  areAll: boolean,
  home: Home,
): string | undefined => {
  const layers = labs.filter((lab) => objectionTo(lab) === undefined).map(({ layer }) => layer);
  if (layers.length === 0) return undefined;
  const words = `with ${areAll ? 'mine' : quoted(layers.join(','))}`;
  if (existsSync(home.networkPath)) return `npm run node start ${words}`;
  // A key without a network may be waiting for a founder's network file, and a data directory can never change its
  // network. In that case the practice network gets a directory of its own.
  const data = existsSync(home.keyPath) ? ' data practice' : '';
  return `npm run node init network practice ${words}${data}`;
};

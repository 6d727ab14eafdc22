/** The command that leads from a passed capstone to a node that the learner keeps. */
import { existsSync } from 'node:fs';
import type { Lab } from '#labs/catalog.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { quoted } from '#reference/terminal/text.ts';
import { objectionTo } from '../graft/layer-labs.ts';

/**
 * Starts the node, or first makes what its home lacks. Undefined if no own node can run any of these labs.
 *
 * @param areAll whether these are all labs that the learner has passed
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
  // A key without a network may wait for the file of a founder, and a home can never change its network.
  const data = existsSync(home.keyPath) ? ' data practice' : '';
  return `npm run node init network practice ${words}${data}`;
};

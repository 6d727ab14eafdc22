/** Runs the village in a worker. Simulated time follows the visitor's time while the page asks for scenes. */
import type { Act } from '../../../reference/picture/live/scene.ts';
import { createVillage } from './village.ts';

/** A request of the page: an act, or else the next scene. The answer goes to the port that comes with it. */
type Request = MessageEvent<Act | undefined>;

/** A hidden page does not ask. Afterwards the village continues where it was. */
const STEP_MS_MAX = 500;

let lastMs = Date.now();
const founded = createVillage(lastMs);

const answer = async (act: Act | undefined): Promise<unknown> => {
  const village = await founded;
  const nowMs = Math.max(lastMs, Date.now());
  village.pass(Math.min(STEP_MS_MAX, nowMs - lastMs), nowMs);
  lastMs = nowMs;
  return act ? village.act(act) : village.scene();
};

addEventListener('message', ({ data, ports: [port] }: Request) => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a port has no origin
  answer(data).then((value) => port!.postMessage(value), reportError);
});

/** The source from which the live page gets its data (a `Scene`), and the hook that polls it. */
import { useEffect, useState } from 'preact/hooks';
import type { Act, Acted, Scene, Wish } from './scene.ts';

/** A server with real nodes, or a worker with simulated nodes. */
export interface SceneSource {
  /** Rejects if there is no answer. */
  scene(wish: Wish): Promise<Scene>;
  act(act: Act): Promise<Acted>;
  /** How long to wait before the next request, after an answer that took this long. */
  pauseMs(tookMs: number): number;
}

/** The newest scene and, while requests fail, the time of the first failure. */
export interface Seen {
  readonly scene?: Scene;
  readonly failedAtMs?: number;
}

/** The pause after a request without an answer. */
const RETRY_MS = 2_000;

/** Polls the source, one request at a time. A hidden page sends no requests. A new `wish` is sent at once. */
export const useScene = (source: SceneSource, wish: Wish): Seen => {
  const [seen, setSeen] = useState<Seen>({});
  useEffect(() => {
    let isOver = false;
    const ask = async (): Promise<void> => {
      const beganAtMs = performance.now();
      const scene = await source.scene(wish).catch(() => undefined);
      if (isOver) return;
      setSeen((was) => (scene ? { scene } : { failedAtMs: Date.now(), ...was }));
      // A browser runs no animation frames for a hidden page, so the polling pauses there.
      const next = (): void => void requestAnimationFrame(() => isOver || void ask());
      setTimeout(next, scene ? source.pauseMs(performance.now() - beganAtMs) : RETRY_MS);
    };
    void ask();
    return () => {
      isOver = true;
    };
  }, [source, wish]);
  return seen;
};

/**
 * Loads the workbench's assets, which `build/assets.ts` has packed. It loads each once, and counts the parts that have
 * arrived.
 */
import type { Asset } from '../data.ts';

export interface Loader {
  /** Rejects if a part does not arrive. The next call then asks for the missing parts again. */
  bytes(asset: Asset): Promise<ArrayBuffer>;
  json<Value>(asset: Asset): Promise<Value>;
  /** Returns the share of these assets that has arrived, from 0 to 1. */
  shareOf(...assets: readonly Asset[]): number;
}

const NOT_LOADED =
  'A part of this page did not load. Check your network. If the site was updated, reload the page.';

const loadPart = (src: string): Promise<Uint8Array<ArrayBuffer>> =>
  new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src });
    const finish = (): void => {
      script.remove();
      const text = script.dataset['part'] ?? '';
      if (text === '') return reject(new Error(NOT_LOADED));
      resolve(Uint8Array.fromBase64(text));
    };
    script.addEventListener('load', finish);
    script.addEventListener('error', finish);
    document.head.append(script);
  });

export const createLoader = (onProgress: () => void): Loader => {
  const parts = new Map<string, Uint8Array<ArrayBuffer>>();
  const partOf = async (name: string): Promise<Uint8Array<ArrayBuffer>> => {
    if (!parts.has(name)) {
      parts.set(name, await loadPart(name));
      onProgress();
    }
    return parts.get(name)!;
  };
  const open = async (asset: Asset): Promise<Response> => {
    const packed = new Blob(await Promise.all(asset.map(partOf)));
    return new Response(packed.stream().pipeThrough(new DecompressionStream('gzip')));
  };
  return {
    bytes: async (asset) => (await open(asset)).arrayBuffer(),
    json: async (asset) => (await open(asset)).json(),
    shareOf: (...assets) =>
      assets.flat().filter((name) => parts.has(name)).length / assets.flat().length,
  };
};

/**
 * The file of the page "Village".
 *
 *   village.ts   five simulated nodes
 *   worker.ts    runs them in a worker
 *   main.tsx     draws them with the live page
 */
import { join } from 'node:path';
import { playgroundDocument } from '../document.ts';
import { workerScript } from '../worker-script.ts';

/** One document that needs no other file. */
export const villageFile = async (): Promise<string> =>
  playgroundDocument({
    title: 'Village',
    entry: join(import.meta.dirname, 'main.tsx'),
    data: await workerScript(join(import.meta.dirname, 'worker.ts')),
  });

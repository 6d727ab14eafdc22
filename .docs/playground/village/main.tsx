/** The village on the first page of the site: the live page, with a worker in place of a server. Its data is the script of the worker. */
import { render } from 'preact';
import { Live } from '../../../reference/picture/live/live.tsx';
import type { Act } from '../../../reference/picture/live/scene.ts';
import type { SceneSource } from '../../../reference/picture/live/source.ts';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './village.css';

/** Short, because simulated time passes only between two requests. */
const PAUSE_MS = 80;

const script = JSON.parse(document.getElementById('data')!.textContent) as string;
const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));

/** Set when the worker has failed. Every later request fails too. */
let isBroken = false;
worker.addEventListener('error', () => (isBroken = true));

const ask = <Answer,>(act?: Act): Promise<Answer> =>
  new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('the worker has failed'));
    if (isBroken) return fail();
    const { port1, port2 } = new MessageChannel();
    worker.addEventListener('error', fail);
    port1.addEventListener('message', ({ data }: MessageEvent<Answer>) => {
      worker.removeEventListener('error', fail);
      port1.close();
      resolve(data);
    });
    port1.start();
    worker.postMessage(act, [port2]);
  });

const source: SceneSource = { scene: () => ask(), act: ask, pauseMs: () => PAUSE_MS };

const INTRODUCTION =
  'Five neighbours pay each other in hours of work. Each of them runs a node with its own copy of the ledger.';

render(
  <Live
    isEmbedded
    source={source}
    introduction={INTRODUCTION}
    advice={<p>The simulation has stopped. Load the page again to start a new village.</p>}
  >
    <footer>
      <p>
        These are the kit’s own nodes, with real signatures, on a simulated network that is slow on
        purpose. Everything runs in this page. If you load it again, a new village starts.
      </p>
      <p>
        Next, <a href="playground/predictions.html">predict what goes wrong</a>, or{' '}
        <a href="course/01-environment.html">read chapter 01</a> and build such a node yourself.
      </p>
    </footer>
  </Live>,
  document.getElementById('page')!,
);

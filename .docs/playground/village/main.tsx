/** The page "Live demo": the live page, with a worker in place of a server. */
import { render } from 'preact';
import { Live } from '../../../reference/picture/live/live.tsx';
import type { SceneSource } from '../../../reference/picture/live/source.ts';
import { ask, PAUSE_MS } from '../ask-worker.ts';

const source: SceneSource = { scene: () => ask(), act: ask, pauseMs: () => PAUSE_MS };

const INTRODUCTION =
  'Five neighbours pay each other in hours of work. Each of them runs a node with its own copy of the ledger.';

render(
  <Live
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
        Next, <a href="predictions.html">predict what goes wrong</a>, or{' '}
        <a href="../course/01-environment.html">read the first chapter</a> and build such a node
        yourself.
      </p>
    </footer>
  </Live>,
  document.getElementById('page')!,
);

/**
 * The first page of the site: one village under three designs, side by side.
 *
 *   comparison.ts, worker.ts   the simulation;  scene.ts   what the page sees of it
 *   introduction.ts            the words above it
 *   controls.tsx               the buttons
 *   column.tsx, sentence.ts    one design, and the words under it
 */
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { CHEAT } from '../../../reference/sim/ledgers/ledger.ts';
import { ask, PAUSE_MS } from '../ask-worker.ts';
import { LedgerColumn } from './column.tsx';
import { Controls } from './controls.tsx';
import type { Request, Scene } from './scene.ts';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './ledgers.css';

const Page = () => {
  const [scene, setScene] = useState<Scene | 'failed'>();
  const send = (request?: Request): Promise<void> =>
    ask<Scene>(request).then(setScene, () => setScene('failed'));
  const act = (request: Request): void => {
    // On a phone, the buttons may cover the sentences.
    document.querySelector('.ledger > p')?.scrollIntoView({ block: 'nearest' });
    void send(request);
  };
  useEffect(() => {
    // A browser gives no frames to a hidden page, so time stands still there.
    const poll = (): void =>
      void send().then(() => setTimeout(() => requestAnimationFrame(poll), PAUSE_MS));
    poll();
  }, []);

  if (scene === 'failed')
    return <p role="alert">The simulation has stopped. Load the page again to start a new one.</p>;
  // While the page is empty, the placeholder of `embed` is shown.
  if (!scene) return null;
  return (
    <div class="ledgers">
      <Controls scene={scene} send={act} />
      <div class="columns">
        {scene.columns.map((column) => (
          <LedgerColumn key={column.design} column={column} scene={scene} />
        ))}
      </div>
      <footer>
        <p>
          The quorum ledger needs one node more than Raft only because it tolerates a liar, a node
          with a <i>Byzantine fault</i>. Gossip tolerates the most because it promises the least: it
          may take a payment back. A gossip node waits for its peers only after a start, briefly, to
          learn whether it has lost payments of its own.
        </p>
        <p>
          Each node shows its owner’s balance, and has a dashed ring while a payment waits there. A
          line from {CHEAT} leads to each node at which she pays. Gossip is the kit’s own node, and
          Raft is the one that you can build in lab 15. The quorum ledger is a small model. All run
          in this page, on a simulated network.
        </p>
        <p>
          Next, read <a href="course/gossip-without-consensus.html">why they differ</a>, watch{' '}
          <a href="playground/index.html">the gossip nodes in detail</a>, or{' '}
          <a href="playground/predictions.html">predict what goes wrong</a>.
        </p>
      </footer>
    </div>
  );
};

render(<Page />, document.getElementById('page')!);

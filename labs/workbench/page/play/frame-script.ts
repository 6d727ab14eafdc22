/**
 * The script inside the frame that shows a play, a run that the learner steers by hand. The workbench has put a
 * `FrameHost` on the frame's element.
 */
import { startPage } from '../../../harness/play/page/start.tsx';
import type { FrameHost } from './connection.ts';

const { host } = frameElement as Element & { readonly host: FrameHost };
host.onStart(startPage(host));
// The workbench's own keys, such as Ctrl+S, work here too.
addEventListener('keydown', (event) => {
  if (!parent.dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
});

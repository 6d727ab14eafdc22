/** The script of the frame that shows a play. The workbench has put its host on the element of the frame. */
import { startPage } from '../../../harness/play/page/start.tsx';
import type { FrameHost } from './connection.ts';

const { host } = frameElement as Element & { readonly host: FrameHost };
host.onStart(startPage(host));
// The workbench's own keys, such as Ctrl+S, work here too.
addEventListener('keydown', (event) => {
  if (!parent.dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
});

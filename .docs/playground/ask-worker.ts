/** How a page of the playground talks to its simulation. The element `data` holds the script of the worker. */

/** The pause between two requests for a scene. It is short, because simulated time passes only between requests. */
export const PAUSE_MS = 80;

const script = JSON.parse(document.getElementById('data')!.textContent) as string;
const worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));

/** Whether the worker has failed. Every later request then fails too. */
let isBroken = false;
worker.addEventListener('error', () => (isBroken = true));

/** Sends an act, or else asks for the next scene. */
export const ask = <Answer>(act?: object): Promise<Answer> =>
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

/** The HTTP client with which the `play` page calls its server. */
import { Ended, type Server } from '../session.ts';
import type { OpenChecks } from '../world.ts';

export interface Connection extends Server {
  /** Calls `saved` after each save of a code file, and `ended` when the command in the terminal ends. */
  follow(saved: () => void, ended: () => void): Promise<void>;
}

/** The HTTP status for a page that lacks the token of the address. */
const REFUSED = 401;
/** The HTTP status of a request that a newer one has replaced. */
const REPLACED = 409;

export const connect = (token: string): Connection => {
  const headers = { authorization: `Bearer ${token}` };

  const ask = async (path: string, body: object): Promise<unknown> => {
    const request = { method: 'POST', headers, body: JSON.stringify(body) };
    const response = await fetch(path, request).catch((error: unknown) => {
      throw new Ended('over', { cause: error });
    });
    if (response.status === REFUSED) throw new Ended('refused');
    if (response.status === REPLACED) return undefined;
    const answer = (await response.json()) as { readonly error?: string };
    if (!response.ok) throw new Error(answer.error ?? `the server answers ${response.status}`);
    return answer;
  };

  return {
    play: (steps, whose) => ask('/play', { steps, whose }) as ReturnType<Server['play']>,
    keep: (steps, whose) => ask('/keep', { steps, whose }) as ReturnType<Server['keep']>,
    async standing() {
      const response = await fetch('/standing', { headers });
      return response.ok ? ((await response.json()) as OpenChecks) : {};
    },
    async follow(saved, ended) {
      try {
        const response = await fetch('/saved', { headers });
        // Without the token, the request to play fails too, and that failure shows the reason.
        if (response.status === REFUSED) return;
        if (!response.ok || !response.body) return ended();
        const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
        for (;;) {
          const { done, value } = await reader.read();
          if (done) return ended();
          if (value.includes('saved')) saved();
        }
      } catch {
        return ended();
      }
    },
  };
};

/**
 * The browser script of a node's live page: it gets the token, and polls its own server for the data to show (a
 * `Scene`). It takes nothing else from its address or from other windows, so nobody can fill the form of
 * `member/pay.tsx` for the member.
 */
import { render } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Live } from '#reference/picture/live/live.tsx';
import { Command } from '#reference/picture/live/parts.tsx';
import type { SceneSource } from '#reference/picture/live/source.ts';
import { Account } from './member/account.tsx';
import { Doubt } from './member/pay.tsx';
import { storedPending } from './member/paying.ts';
import type { Post } from './messages.ts';

const KEY = 'murmuration-token';
const PAUSE_MS_MIN = 400;
const PAUSE_MS_MAX = 3_000;
/** The page leaves a slow node alone for this many times as long as its answer took. */
const PAUSE_FACTOR = 4;
/** A node that is suspended accepts a connection and never answers. */
const ANSWER_MS_MAX = 10_000;

/** The command that prints the address of this page. It differs between an installed kit and a clone. */
const { command } = JSON.parse(document.getElementById('beginning')!.textContent) as {
  readonly command: string;
};

/** Takes the token from the URL's fragment, which a browser does not send, and removes it from the address bar. */
const takeToken = (): string => {
  const given = location.hash.slice(1);
  history.replaceState(null, '', location.pathname);
  return given || sessionStorage.getItem(KEY) || '';
};

const noAnswer = (): never => {
  throw new Error('the node does not answer');
};

const postWith =
  (token: string, refused: () => void): Post =>
  async <Answer,>(path: string, body: object, timeoutMs = ANSWER_MS_MAX): Promise<Answer> => {
    const response = await fetch(path, {
      method: 'POST',
      // A typed token can have letters that no header may have.
      headers: { authorization: `Bearer ${token.replaceAll(/[^!-~]/g, '?')}` },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    }).catch(noAnswer);
    if (response.status === 401) refused();
    const answer = (await response.json().catch(noAnswer)) as Answer & { readonly error?: string };
    if (!response.ok) throw new Error(`the node reports an error: ${answer.error}`);
    return answer;
  };

const sourceOf = (post: Post): SceneSource => ({
  scene: (wish) => post('/overview', wish),
  act: (act) => post('/act', act),
  pauseMs: (tookMs) => Math.min(PAUSE_MS_MAX, Math.max(PAUSE_MS_MIN, PAUSE_FACTOR * tookMs)),
});

/** A pending order stays in sight while the page cannot ask about it. */
const PendingOrder = () => {
  const pending = storedPending();
  return (
    pending && (
      <div class="panel" data-step="unknown">
        <Doubt {...pending} />
      </div>
    )
  );
};

interface AskProps {
  readonly isRefused: boolean;
  readonly use: (token: string) => void;
}

const AskForToken = ({ isRefused, use }: AskProps) => (
  <main class="live">
    <header>
      <h1>This page needs the token of the node</h1>
      <p role="alert">
        {isRefused && 'The token was refused. A node makes a new one at each start.'}
      </p>
    </header>
    <PendingOrder />
    <p>For the demo, open the last address that it has printed.</p>
    <p>
      For a node, this command prints an address with the token. Add “data DIR” if the node was
      started with it.
    </p>
    <Command text={command} />
    <p>
      <label for="token">
        Or paste the text of <code>control.token</code> from the data directory:
      </label>
    </p>
    <form
      class="buttons"
      onSubmit={(event) => {
        event.preventDefault();
        use(String(new FormData(event.currentTarget).get('token')).trim());
      }}
    >
      <input id="token" name="token" type="password" autocomplete="off" required />
      <button class="main">Show</button>
    </form>
  </main>
);

const Page = () => {
  const [{ token, isRefused }, setState] = useState(() => ({
    token: takeToken(),
    isRefused: false,
  }));
  const use = (given: string): void => setState({ token: given, isRefused: false });
  // A new address with the same port does not load the page again.
  useEffect(() => addEventListener('hashchange', () => use(takeToken())), []);
  useEffect(() => sessionStorage.setItem(KEY, token), [token]);
  const post = useMemo(
    // The refusal of an earlier token may arrive late.
    () =>
      postWith(token, () =>
        setState((now) => (now.token === token ? { token: '', isRefused: true } : now)),
      ),
    [token],
  );
  const source = useMemo(() => sourceOf(post), [post]);
  if (token === '') return <AskForToken isRefused={isRefused} use={use} />;
  const advice = (
    <p>
      After a new start, the page can have another address. <code>{command}</code> prints it for a
      node: add “data DIR” if you started it so. The demo prints its own.
    </p>
  );
  return (
    <Live
      key={token}
      {...{ source, advice }}
      member={(node, account, unit) => <Account {...{ node, account, unit, post }} />}
    />
  );
};

render(<Page />, document.getElementById('page')!);

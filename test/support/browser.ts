/**
 * A browser, where the machine has one: Chromium without a window, asked over the pipes of its DevTools
 * protocol, which take no port and no package.
 */
import { spawn, spawnSync } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { until, within } from '#test/support/command.ts';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

const found = NAMES.find((name) => spawnSync(name, ['--version']).status === 0);

/** Why tests with a browser are skipped; undefined where they run. */
export const browserMissing: string | undefined =
  found === undefined ? 'no browser is here: apt-get install chromium' : undefined;

if (browserMissing !== undefined) {
  if (process.env['CI'] === 'true') throw new Error(browserMissing);
  process.stderr.write(`skipped: ${browserMissing}\n`);
}

interface Answer {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly [name: string]: unknown };
  readonly result?: { readonly [name: string]: unknown };
  readonly error?: { readonly message: string };
}

interface SpokenNode {
  readonly ignored: boolean;
  readonly role?: { readonly value: string };
  readonly name?: { readonly value: string };
}

export interface Page {
  /** The value of an expression, in the page. It is undefined if another page loads before the answer. */
  evaluate<Value>(expression: string): Promise<Value>;
  /** What the page's console and its exceptions said, and what its policy refused. */
  readonly complaints: readonly string[];
  /** Clicks in the middle of the first element that a selector finds, or of the button with this text. */
  click(target: string): Promise<void>;
  /** Presses a key: `b`, `ArrowRight`. One that is held repeats so often. */
  press(key: string, repeats?: number): Promise<void>;
  /** Replaces the text of the field that a selector finds, as typing does. */
  type(target: string, text: string): Promise<void>;
  /** What a screen reader is given: the role and the name of each element that has a role. */
  spoken(): Promise<readonly { readonly role: string; readonly name: string }[]>;
  /** The size of the window, in CSS pixels. */
  resize(width: number, height: number): Promise<void>;
  /** What a person prefers: `prefers-color-scheme` to `dark`. */
  prefer(preferences: { readonly [feature: string]: string }): Promise<void>;
  /** Calls a method of the DevTools protocol for this page. */
  devtools<Result>(method: string, params?: object): Promise<Result>;
  /** The parameters of the next event of that protocol with this name. */
  next<Params>(event: string): Promise<Params>;
  close(): Promise<void>;
}

interface PageOptions {
  /** No address on any network answers. */
  readonly offline?: boolean;
  /** The time zone of the reader: `Asia/Tokyo`. */
  readonly timeZone?: string;
}

/**
 * Where to click: the page scrolls there first. Undefined where nothing can be seen.
 *
 * The page may move before the click arrives. Then the click does nothing, and `isClickDue` stays true.
 */
const aimAt = (target: string): string => `(() => {
  const target = ${JSON.stringify(target)};
  // The key beside a label is no part of it.
  const labelOf = (each) =>
    [...each.childNodes].filter(({ nodeName }) => nodeName !== 'KBD')
      .map(({ textContent }) => textContent).join('').trim();
  const byText = [...document.querySelectorAll('button, summary, a')].find(
    (each) => labelOf(each) === target,
  );
  let found = byText;
  try { found ??= document.querySelector(target); } catch {}
  if (!found) return undefined;
  window.isClickDue = true;
  removeEventListener('click', window.clickGuard, true);
  window.clickGuard = (event) => {
    window.isClickDue = !found.contains(event.target);
    if (!window.isClickDue) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener('click', window.clickGuard, { capture: true, once: true });
  const middle = () => {
    const { left, top, width, height } = found.getBoundingClientRect();
    return width === 0 ? undefined : { x: left + width / 2, y: top + height / 2 };
  };
  const place = middle();
  // Something else may cover it, such as a footer.
  const covers = place && document.elementFromPoint(place.x, place.y);
  if (covers && (found.contains(covers) || covers.contains(found))) return place;
  found.scrollIntoView({ block: 'center' });
  return middle();
})()`;

/** Virtual key codes, without which the browser does nothing of its own with a key. */
const KEY_CODES: { readonly [key: string]: number } = {
  Tab: 9,
  Enter: 13,
  Escape: 27,
  ' ': 32,
  End: 35,
  Home: 36,
  ArrowLeft: 37,
  ArrowUp: 38,
  ArrowRight: 39,
  ArrowDown: 40,
};

/** The browser answers so if a link or a script has replaced the page while it was being asked. */
const PAGE_LEFT = /Inspected target navigated|Execution context was destroyed/;

/** Opens an address. */
export const openPage = async (
  address: string,
  { offline = false, timeZone }: PageOptions = {},
): Promise<Page> => {
  const profile = mkdtempSync(join(tmpdir(), 'murmuration-browser-'));
  const child = spawn(
    found!,
    [
      '--headless=new',
      '--no-sandbox',
      '--disable-gpu',
      '--disable-dev-shm-usage',
      '--no-first-run',
      // A first tab and the hidden pages of the address bar would cost more than the rest of the start.
      '--no-startup-window',
      '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess',
      '--disable-background-networking',
      '--disable-component-update',
      '--remote-debugging-pipe',
      `--user-data-dir=${profile}`,
    ],
    { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'], detached: true },
  );
  const ended = new Promise<void>((resolve) => child.once('close', () => resolve()));
  const [input, output] = [child.stdio[3] as Writable, child.stdio[4] as Readable];
  const waiting = new Map<number, (answer: Answer) => void>();
  const complaints: string[] = [];
  const events = new EventEmitter();
  let last = 0;

  const heard = (answer: Answer): void => {
    if (answer.id !== undefined) waiting.get(answer.id)?.(answer);
    else if (/^(?:Log\.entryAdded|Runtime\.exceptionThrown)$/.test(answer.method ?? '')) {
      complaints.push(JSON.stringify(answer.params));
    } else events.emit(answer.method!, answer.params);
  };
  let text = '';
  output.setEncoding('utf8').on('data', (more: string) => {
    const messages = (text + more).split('\0');
    text = messages.pop() ?? '';
    for (const message of messages) heard(JSON.parse(message) as Answer);
  });

  const ask = async (method: string, params: object = {}, sessionId?: string) => {
    const id = ++last;
    const answered = new Promise<Answer>((resolve) => waiting.set(id, resolve));
    input.write(`${JSON.stringify({ id, method, params, ...(sessionId && { sessionId }) })}\0`);
    const { result, error } = await within(`the browser to answer ${method}`, answered);
    waiting.delete(id);
    if (error) throw new Error(`${method}: ${error.message}`);
    return result ?? {};
  };

  const { targetId } = await ask('Target.createTarget', { url: 'about:blank' });
  const { sessionId } = await ask('Target.attachToTarget', { targetId, flatten: true });
  const session = sessionId as string;
  for (const domain of ['Page', 'Runtime', 'Log', ...(offline ? ['Network'] : [])]) {
    await ask(`${domain}.enable`, {}, session);
  }
  if (offline) {
    const conditions = { offline, latency: 0, downloadThroughput: -1, uploadThroughput: -1 };
    await ask('Network.emulateNetworkConditions', conditions, session);
  }
  if (timeZone) await ask('Emulation.setTimezoneOverride', { timezoneId: timeZone }, session);
  await ask('Page.navigate', { url: address }, session);

  const evaluate = async <Value>(expression: string): Promise<Value> => {
    const params = { expression, returnByValue: true, awaitPromise: true };
    const { result } = await ask('Runtime.evaluate', params, session).catch((error: Error) => {
      if (PAGE_LEFT.test(error.message)) return { result: {} };
      throw error;
    });
    return (result as { readonly value: Value }).value;
  };

  return {
    complaints,
    evaluate,
    devtools: (method, params) => ask(method, params, session) as Promise<never>,
    next: async (event) => (await within(event, once(events, event)))[0],
    async click(target) {
      await until(`a click to reach ${target}`, async () => {
        const place = await evaluate<{ readonly x: number; readonly y: number } | undefined>(
          aimAt(target),
        );
        if (!place) throw new Error(`nothing to click: ${target}`);
        for (const type of ['mousePressed', 'mouseReleased']) {
          const params = { type, ...place, button: 'left', clickCount: 1 };
          await ask('Input.dispatchMouseEvent', params, session);
        }
        return (await evaluate('window.isClickDue')) ? undefined : true;
      });
    },
    async press(key, repeats = 0) {
      const code = KEY_CODES[key] ?? key.toUpperCase().charCodeAt(0);
      // Without its text, Enter does nothing to a button.
      const typed = key === 'Enter' ? '\r' : key;
      const text = typed.length === 1 ? { text: typed } : {};
      const params = { key, windowsVirtualKeyCode: code };
      const down = { type: 'keyDown', ...params, ...text };
      await ask('Input.dispatchKeyEvent', down, session);
      for (let each = 0; each < repeats; each++) {
        await ask('Input.dispatchKeyEvent', { ...down, autoRepeat: true }, session);
      }
      await ask('Input.dispatchKeyEvent', { type: 'keyUp', ...params }, session);
    },
    async type(target, text) {
      await evaluate(`{
        const field = document.querySelector(${JSON.stringify(target)});
        field.focus();
        field.select();
      }`);
      await ask('Input.insertText', { text }, session);
    },
    async spoken() {
      const { nodes } = await ask('Accessibility.getFullAXTree', {}, session);
      return (nodes as readonly SpokenNode[])
        .filter(({ ignored }) => !ignored)
        .map(({ role, name }) => ({ role: role?.value ?? '', name: name?.value ?? '' }));
    },
    async resize(width, height) {
      const params = { width, height, deviceScaleFactor: 1, mobile: false };
      await ask('Emulation.setDeviceMetricsOverride', params, session);
    },
    async prefer(preferences) {
      const features = Object.entries(preferences).map(([name, value]) => ({ name, value }));
      await ask('Emulation.setEmulatedMedia', { features }, session);
    },
    async close() {
      // A browser is a group of processes: killed alone, the first leaves others that still write its profile.
      process.kill(-child.pid!, 'SIGKILL');
      await ended;
      rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
    },
  };
};

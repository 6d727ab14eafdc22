/**
 * Controls the terminal for `npm run lab watch`: reads single keys, and draws on the alternate screen. The terminal is
 * restored when the process exits.
 */
import { existsSync, readFileSync } from 'node:fs';
import { emitKeypressEvents, type Key } from 'node:readline';

/** The alternate screen, without a cursor. What was on the terminal before comes back afterwards. */
const ENTER = '\u001B[?1049h\u001B[?25l';
const LEAVE = '\u001B[?25h\u001B[?1049l';
const HOME = '\u001B[H';
const ERASE_ROW = '\u001B[2K';

/**
 * Whether this process is a background job, which the system would stop when it reads keys. This can be detected only
 * on Linux: the job's process group is not the terminal's.
 */
const isInBackground = (): boolean => {
  const path = '/proc/self/stat';
  if (!existsSync(path)) return false;
  const [, , group, , , foreground] = readFileSync(path, 'utf8').split(') ').at(-1)!.split(' ');
  return Number(foreground) > 0 && foreground !== group;
};

/** Whether a person can press keys, and sees the output. */
export const hasKeys = (): boolean =>
  process.stdout.isTTY &&
  process.stdin.isTTY &&
  process.env['TERM'] !== 'dumb' &&
  !isInBackground();

export interface Terminal {
  size(): { readonly columns: number; readonly rows: number };
  /** Replaces all rows of the screen. */
  draw(rows: readonly string[]): void;
  close(): void;
}

/**
 * @param onKey Gets a typed character, or the name of another key, such as `escape`.
 * @param onRedraw Is called when the screen is empty, or has changed its size.
 */
export const openTerminal = (onKey: (key: string) => void, onRedraw: () => void): Terminal => {
  const { stdin, stdout } = process;
  let isOpen = true;
  const setTaken = (isTaken: boolean): void => {
    stdin.setRawMode(isTaken);
    stdout.write(isTaken ? ENTER : LEAVE);
  };
  const suspend = (): void => {
    setTaken(false);
    // This stops npm too, and returns after `fg`.
    process.kill(0, 'SIGTSTP');
    setTaken(true);
    onRedraw();
  };
  // In raw mode, the terminal does not turn Ctrl-C and Ctrl-Z into signals.
  const onKeypress = (text: string | undefined, { ctrl, name = '' }: Key): void => {
    if (!ctrl) onKey(/^\P{Cc}$/u.test(text ?? '') ? text! : name);
    else if (name === 'c' || name === 'd') process.emit('SIGINT');
    else if (name === 'z' && process.platform !== 'win32') suspend();
  };
  const hangUp = (): void => void (isOpen && process.emit('SIGHUP'));
  const close = (): void => {
    if (!isOpen) return;
    isOpen = false;
    setTaken(false);
  };

  emitKeypressEvents(stdin);
  stdin.on('keypress', onKeypress).on('end', hangUp).on('error', hangUp);
  stdout.on('resize', onRedraw);
  process.once('exit', close);
  setTaken(true);
  return {
    // A new pseudo-terminal has the size 0.
    size: () => ({ columns: stdout.columns || 80, rows: stdout.rows || 24 }),
    draw(rows) {
      if (isOpen) stdout.write(HOME + rows.map((row) => ERASE_ROW + row).join('\n'));
    },
    close,
  };
};

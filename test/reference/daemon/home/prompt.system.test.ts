/** A passphrase that is asked for at a terminal, which a stream plays here. */
import { PassThrough } from 'node:stream';
import { afterEach, expect, it, vi } from 'vitest';
import { askSecret } from '#reference/daemon/home/prompt.ts';

afterEach(() => vi.restoreAllMocks());

const typing = (keys: string) => {
  const terminal = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => terminal });
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(terminal as unknown as typeof process.stdin);
  vi.spyOn(process, 'stderr', 'get').mockReturnValue(
    Object.assign(new PassThrough(), { isTTY: true }) as unknown as typeof process.stderr,
  );
  const typed = askSecret('passphrase: ');
  terminal.write(keys);
  return typed;
};

it('is what was typed, and nothing where that was nothing', async () => {
  expect(await typing('open sesame\r')).toBe('open sesame');
  expect(await typing('\r')).toBeUndefined();
  expect(await typing('\u0004'), 'Ctrl-D').toBeUndefined();
});

it('ends the command where Ctrl-C was typed', async () => {
  const ended = new Promise((resolve) => {
    vi.spyOn(process, 'exit').mockImplementation((code) => resolve(code) as never);
  });
  void typing('open\u0003');
  expect(await ended).toBe(130);
});

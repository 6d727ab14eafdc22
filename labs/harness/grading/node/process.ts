/**
 * Starts a child process for the grader, reads its messages, enforces its time and memory limits, and reports how it
 * ended.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { Readable } from 'node:stream';
import { Fault } from '#contracts/faults.ts';
import { ROOT } from '#start/built.mjs';
import type { Child, ChildOptions } from '../host.ts';
import {
  type ChildExit,
  type ChildMessage,
  DEBUGGED,
  timeoutText,
  TRAPS,
  USAGE_REPORTS,
} from '../wire.ts';
import { editorVariables } from './editor-debugger.ts';
import { commandIn, ENVIRONMENT } from './sandbox.ts';
import { hasProc, LOOK_MS, usageFromProc, usageFromReports } from './usage.ts';

const MB = 1024 * 1024;
/** The number of buffered messages at which the grader stops reading. The child then waits (backpressure). */
const LINES_MAX = 64;
const CHECK_MEMORY_MS = 25;
/**
 * The memory allowed on top of the heap limit: for Node.js itself, the young generation, and buffers in transit. The
 * allowance is large, because the engine may also let correct code fill the heap with garbage.
 */
const BESIDE_HEAP_MB = 320;

/** The signals that end Node.js when it is out of memory. A SIGKILL that the grader did not send is from the system. */
const NO_MEMORY = new Set(['SIGABRT', 'SIGTRAP', 'SIGILL', 'SIGKILL', 'SIGBUS']);
/** The exit codes that mean out of memory, on systems without signals or when a shell runs the child. */
const NO_MEMORY_CODES = new Set([133, 134, 0x80000003, 0xc0000409]);
/** When memory is short, the system may kill even a child that used less than half of its limit. */
const ENDED_BY_SYSTEM =
  'the system ended the process that runs the code, usually because memory is short: close other programs, then try again';

/**
 * The time that a child gets after SIGINT to print its stack trace and exit. Windows ends it at once, with no trace.
 */
const INTERRUPT_MS = 1_000;
const STACK_CHARACTERS_MAX = 20_000;

type Death = Exclude<ChildExit['how'], 'steps'>;

const start = ({ kit, others, limits, debug, sandbox, traps }: ChildOptions): ChildProcess => {
  const isReporting = !debug && !hasProc();
  const editor = debug ? editorVariables() : undefined;
  const inspect = editor ? [] : ['--inspect-brk=127.0.0.1:0'];
  const options = [
    ...(isReporting && sandbox ? ['--allow-worker'] : []),
    '--disallow-code-generation-from-strings',
    '--no-warnings',
    '--trace-sigint',
    ...(debug ? inspect : [`--max-old-space-size=${limits.memoryMB}`]),
  ];
  const [program, ...rest] = commandIn(sandbox, options, kit);
  return spawn(program!, [...rest, ...others], {
    cwd: ROOT,
    stdio: ['pipe', 'ignore', debug ? 'inherit' : 'pipe', 'pipe', isReporting ? 'pipe' : 'ignore'],
    env: {
      ...ENVIRONMENT,
      ...editor,
      ...(debug && { [DEBUGGED]: '1' }),
      // Node.js uses a compile cache only if it may also write to it, which a student's code must not.
      ...(!sandbox && { NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'] }),
      ...(traps && { [TRAPS]: JSON.stringify(traps) }),
      ...(isReporting && { [USAGE_REPORTS.variable]: '1' }),
    },
    windowsHide: true,
  });
};

export const startChild = (options: ChildOptions): Child => {
  const { limits, debug } = options;
  const DIED: { readonly [how in Death]: (limitMs: number) => string } = {
    time: timeoutText,
    memory: () => `used more than ${limits.memoryMB} MB`,
    ended: () => 'ended the process',
  };

  const nonce = randomUUID();
  const child = start(options);
  const reports = child.stdio[USAGE_REPORTS.descriptor] as Readable | null;
  const usage = reports ? usageFromReports(reports) : usageFromProc(child.pid ?? 0);
  const lines: ChildMessage[] = [];
  let died: Death | undefined;
  /** The reason why the computer could not start the child, or keep it running. */
  let trouble: Error | undefined;
  let usedMB = 0;
  let gone = false;
  let wake = () => {};

  const end = (how?: Death) => {
    died ??= how;
    child.kill('SIGKILL');
  };

  /** The end of the child's standard error, which holds the stack trace after a timeout. */
  let stack = '';
  child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
    stack = (stack + chunk).slice(-STACK_CHARACTERS_MAX);
  });
  const interrupt = () => {
    if (died) return;
    died = 'time';
    child.kill('SIGINT');
    setTimeout(end, INTERRUPT_MS).unref();
  };

  // One line can span several chunks.
  let pieces: string[] = [];
  let received = 0;
  const answers = child.stdio[3] as Readable;
  answers.setEncoding('utf8');
  answers.on('data', (chunk: string) => {
    const [last, ...begun] = chunk.split('\n');
    pieces.push(last!);
    for (const piece of begun) {
      const line = pieces.join('');
      pieces = [piece];
      received = 0;
      if (line.startsWith(`${nonce} `))
        lines.push(JSON.parse(line.slice(nonce.length + 1)) as ChildMessage);
    }
    if (lines.length >= LINES_MAX) answers.pause();
    received += chunk.length;
    if (received > 4 * limits.observationMB * MB) end('memory');
    wake();
  });

  child.on('close', (code, signal) => {
    if (signal === 'SIGKILL' && died === undefined && usedMB < limits.memoryMB / 2) {
      trouble = new Fault('environment', ENDED_BY_SYSTEM);
    }
    const noMemory = NO_MEMORY.has(signal ?? '') || NO_MEMORY_CODES.has(code ?? 0);
    died ??= noMemory ? 'memory' : 'ended';
    gone = true;
    clearInterval(watch);
    process.off('exit', endNow);
    wake();
  });
  child.on('error', (error) => {
    trouble = error;
    child.emit('close', 1, null);
  });
  // Writes to a child that has exited are lost. The next read detects the exit.
  child.stdin!.on('error', () => {});

  const endNow = () => end();
  process.once('exit', endNow);
  const watch = setInterval(() => {
    usedMB = usage.residentMB() || usedMB;
    if (!debug && usedMB > limits.memoryMB + BESIDE_HEAP_MB) end('memory');
  }, CHECK_MEMORY_MS);
  watch.unref();

  const writeLine = (text: string) => void child.stdin!.write(`${text}\n`);
  writeLine(nonce);

  /** Resolves when a message is available or the child has exited. Ends the child if it exceeds the time limit. */
  const arrival = (limitMs: number) =>
    new Promise<void>((resolve) => {
      const spentMs = usage.startStopwatch();
      let arrived = false;
      const look = setInterval(() => {
        if (debug || spentMs() < limitMs) return;
        // Messages that arrived while this process was busy are read first.
        setImmediate(() => {
          if (!arrived) interrupt();
        });
      }, LOOK_MS);
      wake = () => {
        if (lines.length === 0 && !gone) return;
        arrived = true;
        clearInterval(look);
        resolve();
      };
      wake();
    });

  return {
    send: (request) => writeLine(JSON.stringify(request)),
    async next(limitMs) {
      if (lines.length === 0) await arrival(limitMs);
      const line = lines.shift();
      if (lines.length === 0) answers.resume();
      if (line) return line;
      if (trouble) throw trouble;
      const how = died!;
      return { kind: 'died', how, reason: DIED[how](limitMs), ...(how === 'time' && { stack }) };
    },
    end() {
      endNow();
      // While messages are unread, `close` is never emitted, and the `watch` timer would keep running.
      answers.destroy();
    },
  };
};

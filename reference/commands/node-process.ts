/**
 * Starts, calls and stops real nodes for the demo and other scripted runs. An `Actor` is one node in its own
 * operating-system process, which is called through its control server.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { Fault } from '#contracts/faults.ts';
import type { Did, Json } from '#contracts/identifiers.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import { ensureIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import {
  callNode,
  readControl,
  watchNode,
  type Control,
} from '#reference/daemon/serving/client.ts';
import { TRANSPORT_NAMES, type TransportKind } from '#reference/daemon/transports.ts';
import type { ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import { wordsToRun } from '#start/built.mjs';

/** Lines of a process's own log that are kept to be shown when it fails. */
const LOG_LINES_MAX = 12;
const POLL_MS = 20;

/**
 * Polls `ready` until it returns a value. After the timeout, it throws a Fault that names what was awaited. Only the
 * pauses between polls count as time, so the wait is longer on a busy machine, where the awaited work is slower too.
 */
export const within = async <Value>(
  what: string,
  timeoutMs: number,
  ready: () => Promise<Value | undefined>,
): Promise<Value> => {
  for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += POLL_MS) {
    const value = await ready();
    if (value !== undefined) return value;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  throw new Fault('deadline_exceeded', `waited ${timeoutMs / 1_000} s for ${what}`);
};

/** Waits for an answer. After the timeout, it throws a Fault that names what was awaited. */
export const withinTime = async <Value>(
  what: string,
  timeoutMs: number,
  answer: Promise<Value>,
): Promise<Value> => {
  let timer: NodeJS.Timeout | undefined;
  const overdue = new Promise<never>((_, reject) => {
    const late = (): void => {
      reject(new Fault('deadline_exceeded', `waited ${timeoutMs / 1_000} s for ${what}`));
    };
    timer = setTimeout(late, timeoutMs);
  });
  try {
    return await Promise.race([answer, overdue]);
  } finally {
    clearTimeout(timer);
  }
};

/** What an actor's process runs: something that starts a node and understands `data DIR host ADDRESS [transport KIND]`. */
export interface Program {
  /** The path of the program, from the root of the project. */
  readonly file: string;
  /** The arguments that come before `data`, `host` and `transport`. */
  readonly words: readonly string[];
  /** The flags for Node.js itself. */
  readonly flags?: readonly string[];
}

/**
 * A node that finds others by mDNS on loopback. Peer exchange is off, because it would add connections that the script
 * of the run does not expect.
 */
const NODE: Program = {
  file: 'reference/main.ts',
  words: ['node', 'start', 'unshared', 'interface', '127.0.0.1'],
};

/** The same node without mDNS. It must be given the addresses of its peers. */
export const NODE_ALONE: Program = { ...NODE, words: ['node', 'start', 'unshared', 'alone'] };

export interface ActorOptions {
  readonly name: string;
  /** The node's data directory. */
  readonly directory: string;
  readonly program?: Program;
  /** The default is `quic`. */
  readonly transport?: TransportKind;
  /** Receives each event of the node. */
  heard(name: string, event: { readonly [name: string]: Json }): void;
  /** Receives each line that the node's process logs. */
  logged?(line: string): void;
}

export interface Actor {
  readonly name: string;
  readonly did: Did;
  readonly home: Home;
  /** The name of its transport, as it is shown to people. */
  readonly transport: (typeof TRANSPORT_NAMES)[TransportKind];
  readonly pid: number | undefined;
  /** How its process ended, if it has: `exit code 0`, `SIGKILL`. */
  readonly ended: string | undefined;
  /** Starts the process; resolves when it can be asked. */
  start(): Promise<void>;
  /** Calls a method of the node. A refusal becomes a Fault, because a scripted run expects none. */
  ask<Name extends string>(method: Name, params?: ParamsOf<Name>): Promise<ResultOf<Name>>;
  /** Sends a message over the IPC channel, and resolves to the next message from there. The program must answer. */
  askProgram(message: string): Promise<unknown>;
  /** Sends SIGKILL, so the node sends no goodbye and flushes nothing. */
  kill(): Promise<void>;
  /** Sends SIGTERM, and SIGKILL if the process still runs after `patienceMs`. The node cannot be started again. */
  stop(patienceMs?: number): Promise<void>;
  /** The last lines it logged. */
  lastWords(): readonly string[];
}

const STOP_MS = 6_000;
/** The timeout for a start that hangs. A start that fails ends its process, which is reported at once. */
const START_MS = 60_000;
/** The timeout for a node that hangs. The slowest call, which verifies the store of a run, takes a fraction of it. */
const ANSWER_MS = 60_000;

/** Makes a node with its data in `directory`, without starting it. */
export const createActor = async (options: ActorOptions): Promise<Actor> => {
  const { name, directory, program = NODE, transport = 'quic', heard, logged } = options;
  const home = homeAt(directory);
  const { did } = await ensureIdentity(home, { sealed: false });
  const log: string[] = [];
  let child: ChildProcess | undefined;
  let control: Control | undefined;
  let stream = new AbortController();
  let over = false;

  const launch = (): ChildProcess => {
    const run = wordsToRun(program.file);
    const words = [...program.words, 'data', directory, 'host', '127.0.0.1'];
    if (transport !== 'quic') words.push('transport', transport);
    const started = spawn(
      process.execPath,
      [...(program.flags ?? []), ...run, ...words],
      // Through the IPC channel, the node detects that its parent has ended, for whatever reason.
      { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] },
    );
    createInterface({ input: started.stderr! }).on('line', (line) => {
      if (line === '') return;
      log.push(line);
      log.splice(0, log.length - LOG_LINES_MAX);
      logged?.(line);
    });
    return started;
  };

  const howEnded = (): string | undefined => {
    if (!child || (child.exitCode === null && child.signalCode === null)) return undefined;
    return child.signalCode ?? `exit code ${child.exitCode}`;
  };

  const answering = async (): Promise<Control | undefined> => {
    const ended = howEnded();
    if (ended !== undefined) {
      throw new Fault('node_not_running', `${name} ended by itself (${ended})`);
    }
    const found = await readControl(home.controlPath);
    // After a SIGKILL the file of the process before is still there.
    return found?.pid === child?.pid ? found : undefined;
  };

  const end = async (signal: NodeJS.Signals, patienceMs: number): Promise<void> => {
    stream.abort();
    control = undefined;
    if (!child || howEnded() !== undefined) return;
    const exit = once(child, 'exit');
    child.kill(signal);
    const giveUp = setTimeout(() => child?.kill('SIGKILL'), patienceMs);
    await exit;
    clearTimeout(giveUp);
  };

  return {
    name,
    did,
    home,
    transport: TRANSPORT_NAMES[transport],
    get pid() {
      return child?.pid;
    },
    get ended() {
      return howEnded();
    },
    async start() {
      // The script of an interrupted run continues for a step or two, and must not restart a node.
      if (over) throw new Fault('node_not_running', `${name} has left`);
      child = launch();
      stream = new AbortController();
      control = await within(`${name} to start`, START_MS, answering);
      void watchNode(control, (event) => heard(name, event), stream.signal);
    },
    async ask(method, params) {
      if (!control) throw new Fault('node_not_running', `${name} is not running`);
      const call = callNode(control, method, params);
      const answer = await withinTime(`${name} to answer ${method}`, ANSWER_MS, call);
      if (!answer.ok) throw new Fault('node_unreachable', `${name}, ${method}: ${answer.reason}`);
      return answer.value;
    },
    askProgram(message) {
      const answer = new Promise((resolve, reject) => {
        const gone = (): void => reject(new Fault('node_not_running', `${name} is not running`));
        if (!child) return gone();
        const asked = child.once('disconnect', gone).once('message', (value) => {
          asked.off('disconnect', gone);
          resolve(value);
        });
        asked.send(message, (error) => error && gone());
      });
      return withinTime(`${name} to answer ${message}`, ANSWER_MS, answer);
    },
    kill: () => end('SIGKILL', STOP_MS),
    stop(patienceMs = STOP_MS) {
      over = true;
      return end('SIGTERM', patienceMs);
    },
    lastWords: () => log,
  };
};

/**
 * Implements the Node.js host of a child, the process in which the grader runs the code under test. Requests arrive on
 * standard input, and messages leave on file descriptor 3, one per line.
 *
 * The first line from the grader is a nonce. Every line from the child begins with the nonce, so the code under test
 * cannot forge a message. This file imports `process` and `setImmediate`, because `../child/realm.ts` removes these
 * globals.
 */
import { writeSync } from 'node:fs';
import { createRequire, flushCompileCache } from 'node:module';
import process from 'node:process';
import { setImmediate } from 'node:timers';
import { setFlagsFromString } from 'node:v8';
import * as vm from 'node:vm';
import type { Adapter, Checkpoint } from '#checkpoint';
import { nodeMeter } from '../../checks/memory.ts';
import type { BuiltIn } from '../child/built-ins.ts';
import { type ChildServer, serve } from '../child/child.ts';
import type { ChildHost } from '../host.ts';
import { DEBUGGED, TRAPS, USAGE_REPORTS } from '../wire.ts';
import { startUsageReports } from './usage-reports.ts';

const MESSAGE_DESCRIPTOR = 3;

/** Writes the whole text. One call may write only a part, because a pipe has limited room. */
const write = (text: string): void => {
  const bytes = Buffer.from(text);
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(MESSAGE_DESCRIPTOR, bytes, written);
    } catch (error) {
      if ((error as { code?: unknown }).code !== 'EAGAIN') throw error;
    }
  }
};

const createHost = (nonce: string): ChildHost => ({
  send: (json) => write(`${nonce} ${json}\n`),
  compile({ script, filename }, isTrusted) {
    let compiled: vm.Script | undefined;
    const require = isTrusted ? createRequire(process.argv[1]!) : undefined;
    return (...given) => {
      // The engine can refuse what the bundler accepts, such as a wrong regular expression. The caller reports that.
      compiled ??= new vm.Script(script, { filename });
      return (compiled.runInThisContext() as (...all: unknown[]) => unknown)(require, ...given);
    };
  },
  nextTurn: (act) => void setImmediate(act),
  toV8Stack: (stack) => stack,
  memoryMeter: nodeMeter,
  traps: JSON.parse(process.env[TRAPS] ?? '[]') as readonly BuiltIn[],
  isDebugged: DEBUGGED in process.env,
});

/** Serves the checkpoint until the grader closes standard input. */
export const serveInProcess = (
  checkpoint: Checkpoint,
  adapters?: { readonly [lab: string]: Adapter },
): void => {
  let server: ChildServer | undefined;
  const receive = (line: string): void => {
    if (server) server.receive(line);
    else server = serve(createHost(line), checkpoint, adapters);
  };
  const listen = (): void => {
    process.on('unhandledRejection', (thrown) => server?.onUncaught(thrown));
    process.on('uncaughtException', (thrown) => server?.onUncaught(thrown));
    let received: string[] = [];
    process.stdin.setEncoding('utf8');
    process.stdin.on('data', (chunk: string) => {
      const [end, ...begun] = chunk.split('\n');
      received.push(end!);
      for (const part of begun) {
        receive(received.join(''));
        received = [part];
      }
    });
  };

  // Node.js would write the cache at the exit, but the grader kills its children.
  flushCompileCache();
  // A child lives for a second, which is too short to repay the optimising compiler for functions with a few hundred
  // calls. On the command line, a later Node.js that lacks this option would refuse to start.
  setFlagsFromString('--invocation-count-for-maglev=2000');
  if (process.env[USAGE_REPORTS.variable]) void startUsageReports().then(listen);
  else listen();
};

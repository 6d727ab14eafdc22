/**
 * The browser's host for a child, the worker in which the grader runs the learner's code. It saves all globals that it
 * needs before `closeRealm` removes them.
 */
import type { BuiltIn } from '../../../harness/grading/child/built-ins.ts';
import type { ChildHost } from '../../../harness/grading/host.ts';
import { scriptUrl } from '../script-url.ts';
import { keepStubFrames, toV8Stack, withFilenames } from './stack.ts';

type BundleFunction = (require: undefined, ...given: unknown[]) => unknown;

/** A script has no result, so it passes its value to this global. `closeRealm` keeps names that begin with `__`. */
const DELIVER = '__deliverBundle';

/** Uses a channel, because nested timers wait 4 ms each. */
const createNextTurn = (): ChildHost['nextTurn'] => {
  const channel = new MessageChannel();
  const waiting: (() => void)[] = [];
  channel.port1.addEventListener('message', () => waiting.shift()!());
  channel.port1.start();
  const enqueue = (act: () => void): void => {
    waiting.push(act);
    channel.port2.postMessage(undefined, []);
  };
  // A browser reports an unhandled rejection one turn later than Node.js.
  return (act) => enqueue(() => enqueue(act));
};

export const createChildHost = (port: MessagePort, traps: readonly BuiltIn[]): ChildHost => {
  const runScript = importScripts.bind(globalThis);
  const filenames = new Map<string, string>();
  let delivered: BundleFunction;
  Reflect.set(globalThis, DELIVER, (value: BundleFunction) => (delivered = value));

  const evaluate = (script: string, filename: string): BundleFunction => {
    const url = scriptUrl(`${DELIVER}(${keepStubFrames(script)}\n)`);
    filenames.set(url, filename);
    try {
      runScript(url);
      return delivered;
    } finally {
      URL.revokeObjectURL(url);
    }
  };

  return {
    // An observation can hold a stack trace too, such as that of a node which has thrown.
    send: (json) => port.postMessage(withFilenames(json, filenames), []),
    compile({ script, filename }) {
      let run: BundleFunction | undefined;
      return (...given) => (run ??= evaluate(script, filename))(undefined, ...given);
    },
    nextTurn: createNextTurn(),
    toV8Stack: (stack) => toV8Stack(stack, filenames),
    memoryMeter: undefined,
    traps,
    isDebugged: false,
  };
};

/**
 * The entry point of a child in a browser: the worker in which the grader runs the learner's code. Its first message
 * has the traps (missing built-ins whose use it reports), and the port for messages to and from the grader.
 */
import { checkpoint } from 'lab-checkpoint';
import type { BuiltIn } from '../../../harness/grading/child/built-ins.ts';
import { serve } from '../../../harness/grading/child/child.ts';
import { createChildHost } from './child-host.ts';
import { imitateNodeGlobals, isEvalAllowed } from './globals.ts';

const listen = addEventListener.bind(globalThis);

const start = ({ data: traps, ports }: MessageEvent<readonly BuiltIn[]>): void => {
  // The grader in the terminal refuses code that is made from strings, so such code must not pass here either.
  if (isEvalAllowed()) throw new Error("the page's Content Security Policy must forbid eval");
  const port = ports[0]!;
  const host = createChildHost(port, traps);
  imitateNodeGlobals();
  const server = serve(host, checkpoint);
  listen('error', (event) => {
    event.preventDefault();
    server.onUncaught(event.error);
  });
  listen('unhandledrejection', (event) => {
    event.preventDefault();
    server.onUncaught(event.reason);
  });
  port.addEventListener('message', ({ data }: MessageEvent<string>) => server.receive(data));
  port.start();
};

listen('message', start, { once: true });

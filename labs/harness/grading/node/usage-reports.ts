/**
 * Where the grader cannot look into another process, as on macOS and Windows, the child reports its own memory and
 * time. A second thread does that, because the code under test may never return.
 */
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import threads from 'node:worker_threads';
import { USAGE_REPORTS } from '../wire.ts';

/** The thread, as text, because a child is one script. */
const REPORTER = `
const residentMB = () => {
  try {
    return process.memoryUsage.rss() / 2 ** 20;
  } catch {
    // Linux without /proc knows only the largest size so far.
    return process.resourceUsage().maxRSS / 2 ** 10;
  }
};
setInterval(() => {
  const { user, system } = process.cpuUsage();
  const line = residentMB() + ' ' + (user + system) / 1000 + '\\n';
  try {
    require('node:fs').writeSync(${USAGE_REPORTS.descriptor}, line);
  } catch (error) {
    // The grader is gone, so nobody else would end an endless loop.
    if (error.code !== 'EAGAIN') process.kill(process.pid, 'SIGKILL');
  }
}, ${USAGE_REPORTS.intervalMs});
require('node:worker_threads').parentPort.postMessage('started');`;

/** Resolves when the thread runs. */
export const startUsageReports = async (): Promise<void> => {
  const thread = new threads.Worker(REPORTER, { eval: true });
  // The sandbox permits threads only for this one. Another could be started without the options of the sandbox.
  Reflect.deleteProperty(threads.Worker.prototype, 'constructor');
  Reflect.deleteProperty(threads, 'Worker');
  syncBuiltinESMExports();
  await once(thread, 'message');
  thread.unref();
};

/**
 * Lets a child report its own memory and processor time where the grader cannot inspect another process, as on macOS
 * and Windows. A second thread sends the reports, because the code under test may never return.
 */
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import threads from 'node:worker_threads';
import { USAGE_REPORTS } from '../wire.ts';

/** The source of the reporting thread. It is a string, because a child is a single script. */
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

/** Starts the reporting thread, and resolves when the thread is running. */
export const startUsageReports = async (): Promise<void> => {
  const thread = new threads.Worker(REPORTER, { eval: true });
  // The sandbox allows threads only for the reporter. Another thread could be started without the sandbox's options.
  Reflect.deleteProperty(threads.Worker.prototype, 'constructor');
  Reflect.deleteProperty(threads, 'Worker');
  syncBuiltinESMExports();
  await once(thread, 'message');
  thread.unref();
};

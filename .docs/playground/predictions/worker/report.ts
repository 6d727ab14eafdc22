/** How the worker reaches the page. */
import type { Report } from '../prediction.ts';

/** Sends a report to the page. */
export const report = (message: Report): void => postMessage(message);

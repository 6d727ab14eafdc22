/**
 * Loads a learner's labs into this process, for a long-running node of their own.
 *
 *   bundling.ts        bundles their files into one script
 *   layers.ts          builds their layers, each inside its guard
 *   guards/            check the layers, so that a mistake damages neither the data directory nor the account
 *   forks.ts           compares the learner's fork choice rule with that of the reference
 *   reports.ts         names a layer that differs or fails
 *   start-progress.ts  names a function that makes the start slow
 */
import type { Parts } from '#checkpoint';
import type { CreateLedger } from '#contracts/ledger.ts';
import type { Rule } from '#given/lab-09-merge-quarantine';
import type { OwnNode } from '#reference/commands/node/daemon/commands.ts';
import { reportOn } from '#reference/layers/layers.ts';
import { printError, printWarning } from '#reference/terminal/print.ts';
import { watched, type Watch } from '../graft/guard.ts';
import { partsOf, startWatchdog } from '../graft/guarding.ts';
import { OWN_NODE } from '../graft/limits.ts';
import type { Grafted } from '../graft/trouble.ts';
import { differenceAtForks } from './forks.ts';
import type { Culprit } from './guards/reporter.ts';
import { ownLayers, type LoadedLab } from './layers.ts';
import { createReports, type Reports } from './reports.ts';
import { createStartProgress, type StartProgress } from './start-progress.ts';

/**
 * Wraps the learner's `past` (the causal history of lab 05), so that reports can name its methods too. Only the
 * learner's ledger calls them. What they throw goes to that ledger, which may expect it.
 */
const withWatchedPast = (parts: Parts, { called, returned }: Watch): Parts => {
  const createPast = parts['past']?.['createPast'] as (() => object) | undefined;
  if (!createPast) return parts;
  const get = (past: object, name: string): unknown => {
    const value: unknown = Reflect.get(past, name);
    if (typeof value !== 'function') return value;
    return (...args: readonly unknown[]): unknown => {
      called(name);
      try {
        return Reflect.apply(value, past, args);
      } finally {
        returned();
      }
    };
  };
  return { ...parts, past: { createPast: () => new Proxy(createPast(), { get }) } };
};

/**
 * Runs the learner's scripts. After this, a call that throws or hangs ends the node, with a message that names its file
 * and line.
 */
const load = async (
  grafts: readonly Grafted[],
  reports: Reports,
  progress: StartProgress,
): Promise<LoadedLab[]> => {
  const calls: Culprit[] = [];
  /**
   * The call that returned last, if it belongs to the mailbox layer. An error outside of any call is blamed on it,
   * because only the mailbox uses a result after the call of its layer has ended.
   */
  let returned: Culprit | undefined;
  const failed = (error: unknown): never => reports.threw(error, calls.at(-1) ?? returned);
  Error.stackTraceLimit = 50;
  process.on('uncaughtException', failed);
  const watchdog = startWatchdog(OWN_NODE, (what) => reports.lastWords(calls.at(-1)!, what));
  return grafts.map(({ lab, bundle: { script, filename } }) => {
    const functions = new Map<string, { readonly culprit: Culprit; readonly label: string }>();
    const watch: Watch = {
      called(name) {
        if (!functions.has(name))
          functions.set(name, { culprit: [lab.layer, name], label: `${lab.layer} ${name}` });
        const { culprit, label } = functions.get(name)!;
        progress.charge(calls.at(-1));
        calls.push(culprit);
        watchdog.called(label);
      },
      returned() {
        const call = calls.pop();
        progress.charge(call);
        returned = lab.layer === 'mailbox' ? call : undefined;
        watchdog.returned();
      },
      failed,
    };
    const parts = watched(watch, 'create', () =>
      partsOf({ lab: lab.number, script, filename }, watch),
    );
    return { lab, parts: withWatchedPast(parts, watch), watch };
  });
};

const playForks = ({ lab, parts, watch }: LoadedLab, reports: Reports): void => {
  const rule = parts['forks']?.['standing'] as Rule | undefined;
  const difference = rule && watched(watch, 'standing', () => differenceAtForks(rule));
  if (difference === undefined) return;
  // This is a note and not a warning, so that the first real difference still gets its warning.
  reports.note(
    reports.describe(
      [lab.layer, 'standing'],
      `has another rule for forks than the reference. For example, ${difference}. After a fork, this node can show other balances than its peers`,
    ),
  );
};

const countingEntries =
  (create: CreateLedger, { onEntry }: StartProgress): CreateLedger =>
  (options) => {
    const ledger = create(options);
    return {
      ...ledger,
      add(record) {
        onEntry();
        return ledger.add(record);
      },
    };
  };

/**
 * Loads the learner's layers. With `json`, a failure is printed as JSON. `storedRecords` is 0 if the data directory
 * does not have the number of its records.
 */
export const loadLayers = async (
  grafts: readonly Grafted[],
  json: boolean,
  storedRecords: number,
): Promise<OwnNode> => {
  const reports = await createReports(grafts, json);
  const progress = createStartProgress({
    nowMs: () => performance.now(),
    onProgress(entries) {
      const total = entries <= storedRecords ? ` of ${storedRecords}` : '';
      printError(`starting: replayed ${entries}${total} records`);
    },
    onSlow(culprit, share) {
      const what = `makes this start slow: one function takes ${Math.floor(share * 100)}% of the time`;
      printWarning(reports.describe(culprit, what));
    },
  });
  const loaded = await load(grafts, reports, progress);
  for (const each of loaded) playForks(each, reports);
  const yours = grafts.map(({ lab }) => lab.layer);
  const layers = await ownLayers(loaded, reports);
  return {
    layers: { ...layers, ledger: countingEntries(layers.ledger, progress) },
    layerReport: () => reportOn(yours, reports.warnings),
    onRunning: progress.end,
  };
};

/**
 * Calls a method of the node in a data directory (`Home`). A running node is called through its control server. If none
 * runs, the store is opened for the call. The lock of the store decides between the two cases.
 */
import { existsSync } from 'node:fs';
import { Fault } from '#contracts/faults.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import type { MethodName, ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { printError } from '#reference/terminal/print.ts';
import type { Home } from './home/home.ts';
import { nobodyRuns, otherMeant } from './home/running-nodes.ts';
import { callNode, readControl, type Control } from './serving/client.ts';
import { warningOfSilence } from './serving/silence.ts';

const hasCode = (error: unknown, code: Fault['code']): error is Fault =>
  error instanceof Fault && error.code === code;

/**
 * Opens the store of a node that does not run. The node's code is imported only here, because a call to a running node
 * does not need it.
 */
const openStoreOf = async (home: Home, isStoreless: boolean): Promise<Node> => {
  const meant = await otherMeant(home);
  if (meant !== undefined) {
    if (!existsSync(home.networkPath)) throw new Fault('network_missing', meant);
    printError(`${meant}. This answer is from its store.`);
  }
  const { openOffline } = await import('./daemon.ts');
  const { referenceLayers } = await import('#reference/layers/layers.ts');
  const { readSettings } = await import('#reference/config.ts');
  return openOffline(home, referenceLayers, readSettings(), { isStoreless });
};

/**
 * Calls `running` if the node runs, and otherwise `stopped`. If a `control.json` exists but its node cannot be reached,
 * `stopped` receives the reason.
 */
export const runningOr = async <Value>(
  { controlPath }: Home,
  running: (control: Control) => Promise<Value>,
  stopped: (silence: Fault | undefined) => Promise<Value>,
): Promise<Value> => {
  let silence: Fault | undefined;
  try {
    const control = await readControl(controlPath);
    if (control) return await warningOfSilence(control, running(control));
  } catch (error) {
    // A node that was killed leaves its control file; its store is free then.
    if (!hasCode(error, 'node_not_running')) throw error;
    silence = error;
  }
  return stopped(silence).catch((error: unknown) => {
    throw hasCode(error, 'store_locked') ? (silence ?? error) : error;
  });
};

/** A function that makes a request and waits for its answer. */
export type Wait = <Value>(request: () => Promise<Value>) => Promise<Value>;

/**
 * Goes on waiting for the answer after the first Ctrl-C. Otherwise the user would not know whether a payment was made,
 * and would make it again. A second Ctrl-C ends the process.
 */
export const despiteInterrupt: Wait = async (request) => {
  const interrupted = (): void =>
    printError('It may be done already: waiting for the answer. Ctrl-C again ends this now.');
  process.once('SIGINT', interrupted);
  try {
    return await request();
  } finally {
    process.off('SIGINT', interrupted);
  }
};

/** Calls one method. With `onlyRunning`, the call fails if the node does not run. */
type Ask = <Name extends MethodName>(
  method: Name,
  params?: ParamsOf<Name>,
  onlyRunning?: boolean,
) => Promise<MethodAnswer<ResultOf<Name>>>;

/**
 * Methods that report or repair a loss of records. They wait for the check of the records that a quick start skipped.
 */
const NEED_ALL_RECORDS: ReadonlySet<MethodName> = new Set([
  'network.status',
  'home.status',
  'home.claim',
  'ledger.verify',
  'ledger.export',
  'ledger.import',
]);

/** A node that can be asked several things. */
export interface OpenNode extends AsyncDisposable {
  readonly ask: Ask;
}

/** The options of `openNode`. */
export interface OpenOptions {
  readonly wait?: Wait;
  /** Whether a call fails with the Fault `usage` if the node runs. */
  readonly onlyStopped?: boolean;
  /** Runs when the store of a stopped node is opened. If it returns a refusal, that is the answer of the call. */
  readonly prepare?: (node: Node) => Promise<Refused<string> | undefined>;
}

/** Refuses a request to a running node. A node that was killed leaves its control file, so this asks the node first. */
const refuseRunning = async (control: Control): Promise<never> => {
  await callNode(control, 'currency.list');
  throw new Fault(
    'usage',
    'nothing is signed: the node runs, so it would send the entry at once. Leave out "offline", or first type: npm run node stop',
  );
};

/** The node of a data directory. If it does not run, a call opens its store. */
export const openNode = (home: Home, options: OpenOptions = {}): OpenNode => {
  const { wait = (request) => request(), onlyStopped = false, prepare } = options;
  let offline: Node | undefined;
  /** Whether the node was opened without a store. A missing store is created only for a change, or for `prepare`. */
  let isStoreless = false;
  const askStore: Ask = async (method, params) => {
    const { methods, runMethod } = await import('#reference/operations/methods.ts');
    const { changes } = methods[method];
    if (!offline || (isStoreless && changes)) {
      await offline?.stop();
      isStoreless = !changes && !prepare && !(await hasStore(home.storePath));
      offline = await openStoreOf(home, isStoreless);
      const refusal = await prepare?.(offline);
      if (refusal) return refusal;
    }
    if (NEED_ALL_RECORDS.has(method) && !(await offline.check())) {
      await offline.stop();
      offline = await openStoreOf(home, isStoreless);
    }
    const node = offline;
    const said = await wait(async () => runMethod(node, method, params)).catch(
      async (error: unknown) => {
        // The method has met a damaged record that the start had skipped.
        if (!hasCode(error, 'store_inconsistent') || (await node.check())) throw error;
        throw new Fault(
          error.code,
          `${error.message}. Type the command again. It then reads all records, and reports what is lost`,
        );
      },
    );
    // The method does not know the data directory, so its reason is replaced by one that names the directory.
    return !said.ok && said.status === 'node_not_running'
      ? refused('node_not_running', (await nobodyRuns(home)).message)
      : said;
  };
  return {
    async ask(method, params, onlyRunning = false) {
      const answer = await (offline
        ? askStore(method, params)
        : runningOr(
            home,
            (control) =>
              onlyStopped ? refuseRunning(control) : wait(() => callNode(control, method, params)),
            async (silence) => {
              if (onlyRunning) throw silence ?? (await nobodyRuns(home));
              return askStore(method, params);
            },
          ));
      if (answer.ok) home.onLoss?.(answer.loss, method === 'network.status');
      return answer;
    },
    [Symbol.asyncDispose]: async () => offline?.stop(),
  };
};

/** Opens the node, calls one method, and closes it again. */
export const ask = async <Name extends MethodName>(
  home: Home,
  method: Name,
  params?: ParamsOf<Name>,
  onlyRunning = false,
): Promise<MethodAnswer<ResultOf<Name>>> => {
  await using node = openNode(home, { wait: despiteInterrupt });
  return await node.ask(method, params, onlyRunning);
};

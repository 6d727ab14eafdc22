/**
 * The common steps of the commands that sign in a ledger: `pay`, `refund`, `dispute` and `contract run`. A stopped node
 * asks its remembered peers first, and sends them the new records afterwards.
 */
import { once } from 'node:events';
import type { Node } from '#contracts/node.ts';
import type { Refused } from '#contracts/outcome.ts';
import { despiteInterrupt, openNode, type OpenNode, type Wait } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { withSyncForDial } from '#reference/operations/shared/command-lines.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { short, toldTo } from '#reference/operations/shared/phrases.ts';
import { printLine, printWarning } from '#reference/terminal/print.ts';
import type { OptionSpec, ParsedArgs } from '#reference/terminal/words.ts';
import { show, type Printer } from '../subcommand.ts';

/** The longest wait for a peer's confirmation. A peer checks each signature, so a long list gets more time. */
const DELIVERY_MS_MAX = 2_000;
const DELIVERY_MS_PER_RECORD = 2;

/** The option that turns both steps off. */
export const offlineWord: OptionSpec = {
  offline: { summary: 'on a stopped node: asks no peer, and sends nothing', mayBeValue: true },
};

/** The records that a command has signed. */
export interface Signed {
  /** A sentence that says that they are stored. */
  readonly stored: string;
  readonly count: number;
  /** The number of members to which the node was connected. */
  readonly peers: number;
}

/** Makes the function that finds the one new record in an answer. `what` is its name for people. */
export const signedEntry =
  (what: string) =>
  ({ id, peers }: { readonly id: string | null; readonly peers: number }): Signed | undefined =>
    id === null ? undefined : { stored: `the ${what} is stored as ${short(id)}`, count: 1, peers };

/** The node of a command that signs. */
export interface SigningNode extends OpenNode {
  /** Prints a refusal, and returns the exit code. */
  refuse(refusal: Refused<string>): number;
  /**
   * Prints an answer and returns the exit code, as `show` does. If `signedIn` finds new records in the answer, a
   * stopped node then delivers them, and a last line says whether a peer has them.
   */
  show<Value extends object>(
    answer: MethodAnswer<Value>,
    print: Printer<Value>,
    signedIn: (value: Value) => Signed | undefined,
  ): Promise<number>;
}

/**
 * Resolves to whether a peer has confirmed the new records. They are stored already, so neither a signal nor an error
 * may make the command fail: a script would sign them again.
 */
const deliver = async (node: Node, count: number): Promise<boolean> => {
  if (node.peers().length === 0) return false;
  const ended = new AbortController();
  const signals = ['SIGINT', 'SIGTERM'].map(async (name) => {
    await once(process, name, { signal: ended.signal });
    return false;
  });
  const timeoutMs = DELIVERY_MS_MAX + count * DELIVERY_MS_PER_RECORD;
  return Promise.race([node.waitForDelivery(timeoutMs), ...signals])
    .catch(() => false)
    .finally(() => ended.abort());
};

/** Opens the node of a command that has `offlineWord`. By default, Ctrl-C does not end a request. */
export const openToSign = (
  home: Home,
  args: ParsedArgs,
  wait: Wait = despiteInterrupt,
): SigningNode => {
  const isOffline = args.values.has('offline');
  /** The node that this process has opened from its store. */
  let stopped: Node | undefined;
  const node = openNode(home, {
    wait,
    onlyStopped: isOffline,
    async prepare(opened) {
      stopped = opened;
      if (isOffline) return undefined;
      return (await import('#reference/daemon/catch-up.ts')).catchUp(home, opened);
    },
  });
  const refuse: SigningNode['refuse'] = (refusal) =>
    show(stopped ? { ...refusal, reason: withSyncForDial(refusal.reason) } : refusal, args);
  return {
    ...node,
    refuse,
    async show(answer, print, signedIn) {
      if (!answer.ok) return refuse(answer);
      const signed = signedIn(answer.value);
      if (!signed) return show(answer, args, print);
      // From here on, an error of standard output must not make the command fail, or a script would sign again.
      process.stdout.removeAllListeners('error').on('error', () => {});
      // The node is connected only until this command ends.
      const asStopped = stopped && 'isRunning' in answer.value && { isRunning: false };
      const code = show({ ...answer, value: { ...answer.value, ...asStopped } }, args, print);
      const { errored } = process.stdout;
      if (errored)
        printWarning(`${signed.stored}, but the answer could not be written (${errored.message})`);
      const isConfirmed = stopped !== undefined && (await deliver(stopped, signed.count));
      if (!args.values.has('json')) {
        printLine(isConfirmed ? 'a peer has it too' : toldTo(signed.peers, !stopped));
      }
      return code;
    },
  };
};

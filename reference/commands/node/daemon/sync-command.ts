/**
 * The command `node sync`: asks the running node to exchange records with its peers, or runs a node for as long as that
 * takes.
 */
import { Fault } from '#contracts/faults.ts';
import { runningOr } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { callNode, type Control } from '#reference/daemon/serving/client.ts';
import { keyWarningLines, unmovedLines } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { unconfirmedLines } from '#reference/operations/network/unconfirmed.ts';
import { SYNC_CALL_MS_MAX } from '#reference/operations/shared/limits.ts';
import type { MethodAnswer } from '#reference/operations/shared/method.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { wholeNumber, type ParsedArgs } from '#reference/terminal/words.ts';
import { noteLoss } from '../noted-loss.ts';
import { show, subcommand } from '../subcommand.ts';
import { linkWords, peersOf, rememberedLines } from './link-words.ts';

const TIMEOUT_SECONDS_DEFAULT = 15;
const TIMEOUT_SECONDS_MAX = 3_600;

type Answer = MethodAnswer<ResultOf<'network.sync'>>;

/** One call waits at most `SYNC_CALL_MS_MAX`, so a longer timeout takes several calls. */
const callUntil = async (
  timeoutMs: number,
  call: (params: { timeoutMs: number }) => Promise<Answer>,
): Promise<Answer> => {
  const answer = await call({ timeoutMs: Math.min(timeoutMs, SYNC_CALL_MS_MAX) });
  const isOpen = !answer.ok && ['no_peer_answered', 'sync_incomplete'].includes(answer.status);
  return isOpen && timeoutMs > SYNC_CALL_MS_MAX
    ? callUntil(timeoutMs - SYNC_CALL_MS_MAX, call)
    : answer;
};

const inRunningNode = async (
  control: Control,
  args: ParsedArgs,
  timeoutMs: number,
): Promise<Answer> => {
  const idle = Object.keys(linkWords).filter((word) => word !== 'peers' && args.values.has(word));
  if (idle.length > 0 && !args.values.has('json')) {
    printWarning(`The node runs already, so it ignores "${idle.join('", "')}".`);
  }
  for (const address of peersOf(args)) {
    const dialled = await callNode(control, 'network.dial', { address });
    if (!dialled.ok) return dialled;
  }
  return callUntil(timeoutMs, (params) => callNode(control, 'network.sync', params));
};

/** Runs a node for one sync. Resolves to undefined if a signal has ended the node first. */
const inOwnNode = async (
  home: Home,
  args: ParsedArgs,
  timeoutMs: number,
): Promise<Answer | undefined> => {
  const { rememberedLinks } = await import('./remembered-links.ts');
  const { reach, ...links } = await rememberedLinks(home, args, 'sync');
  const { readSettings } = await import('#reference/config.ts');
  const { referenceLayers } = await import('#reference/layers/layers.ts');
  const { runMethod } = await import('#reference/operations/methods.ts');
  const { runDaemon } = await import('#reference/daemon/daemon.ts');
  let answer: Promise<Answer> | undefined;
  await runDaemon(
    { home, layers: referenceLayers, settings: readSettings(), logLevel: 'error', ...links },
    false,
    ({ node, stop }) => {
      answer = callUntil(timeoutMs, (params) => runMethod(node, 'network.sync', params));
      void answer.then(stop, stop);
    },
  );
  const result = await answer?.catch((error: unknown) => {
    if (error instanceof Fault && error.code === 'node_not_running') return undefined;
    throw error;
  });
  if (result?.ok === false && result.status === 'no_peer_answered' && !args.values.has('json')) {
    for (const line of rememberedLines(reach)) printWarning(line);
  }
  return result;
};

export const sync = subcommand({
  summary: 'exchanges records with peers, and ends',
  words: {
    timeout: {
      value: 'SECONDS',
      summary: 'the longest wait',
      byDefault: String(TIMEOUT_SECONDS_DEFAULT),
    },
    ...linkWords,
  },
  async run(home, args) {
    const timeoutMs =
      1_000 * wholeNumber(args, 'timeout', TIMEOUT_SECONDS_DEFAULT, [1, TIMEOUT_SECONDS_MAX]);
    const answer = await runningOr(
      home,
      (control) => inRunningNode(control, args, timeoutMs),
      () => inOwnNode(home, args, timeoutMs),
    );
    if (!answer) return EXIT.interrupted;
    if (answer.ok) noteLoss(answer.loss, false);
    return show(answer, args, ({ peers, unconfirmed, keyWarning, unmoved }) => [
      `up to date with ${peers.join(', ')}`,
      ...(unconfirmed.length > 0
        ? unconfirmedLines(unconfirmed)
        : ['you have no payments left to send']),
      ...keyWarningLines(keyWarning),
      ...unmovedLines(unmoved),
    ]);
  },
});

/** Two ready-made properties ("laws") for `explore`: the answers are linearizable, and every request gets one. */
import type { Model } from '../linearizability/check.ts';
import { violationIn } from './history-check.ts';
import { valueText } from './json.ts';
import type { ProtocolCall } from '#contracts/protocol.ts';

/**
 * A law for `always`: the history is linearizable for this model, as `murmuration-kit/linearizability` defines it.
 * `counts` selects the calls, such as those of one key. It is checked once, at the end of a run.
 *
 * A history with many open requests may be undecided, which is no pass. `explore` then raises the budget, or repeats
 * the run with one request at a time. It throws if that is not enough, and if no run has an answer to a selected call.
 */
export const linearizable =
  <State, Input, Output>(
    model: Model<State, Input, Output>,
    counts: (call: ProtocolCall<Input, Output>) => boolean = () => true,
  ) =>
  (run: { readonly history: readonly ProtocolCall<Input, Output>[] }): true | string => {
    const violation = violationIn(model, run.history, counts);
    if (!violation) return true;
    const { client, input, response } = violation.culprit;
    return `no order explains that ${client} answers ${valueText(input)} with ${valueText(response?.output)}`;
  };

/** A law for `eventually`: every request is answered, unless its node crashes first. */
export const answered = (run: { readonly history: readonly ProtocolCall[] }): true | string => {
  const open = run.history.find(({ response, crashed }) => !response && !crashed);
  return open ? `${open.node} never answers ${valueText(open.input)}` : true;
};

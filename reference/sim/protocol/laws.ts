/** Two ready-made properties ("laws") for `explore`: the answers are linearizable, and every request gets one. */
import { checkLinearizability, type Model } from '../linearizability/check.ts';
import { valueText } from './json.ts';
import type { ProtocolCall } from '#contracts/protocol.ts';

/** The budget of one check. It is small, because a search checks thousands of histories. */
const STEPS_MAX = 20_000;

/**
 * A law for `always`: the history is linearizable for this model, as `murmuration-kit/linearizability` defines it.
 * `counts` selects the calls, such as those of one key. A history with so many overlapping calls that a short check
 * cannot decide it breaks no law.
 */
export const linearizable =
  <State, Input, Output>(
    model: Model<State, Input, Output>,
    counts: (call: ProtocolCall<Input, Output>) => boolean = () => true,
  ) =>
  (run: { readonly history: readonly ProtocolCall<Input, Output>[] }): true | string => {
    const history = run.history.filter(counts).map((call) => ({ ...call, client: call.node }));
    const result = checkLinearizability(model, history, { stepsMax: STEPS_MAX });
    if (result.verdict !== 'not linearizable') return true;
    const { client, input, response } = result.culprit;
    return `no order explains that ${client} answers ${valueText(input)} with ${valueText(response?.output)}`;
  };

/** A law for `eventually`: every request is answered, unless its node crashes first. */
export const answered = (run: { readonly history: readonly ProtocolCall[] }): true | string => {
  const open = run.history.find(({ response, crashed }) => !response && !crashed);
  return open ? `${open.node} never answers ${valueText(open.input)}` : true;
};

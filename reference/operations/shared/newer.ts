/** Explains the refusal of a request that a running node does not know, because it was started before an update. */
import { refused, type Refused } from '#contracts/outcome.ts';
import type { MethodAnswer } from './method.ts';

/** Whether a refusal means that the node does not know the method, one of its parameters, or this kind of decision. */
const isUnknown = ({ status, reason }: Refused<string>): boolean =>
  status === 'method_unknown' ||
  (status === 'params_invalid' && /^(?:kind: |params: Unrecognized key)/.test(reason));

/** Passes an answer on. If a node of an earlier version did not know the request, the refusal says what to do. */
export const newer = <Value>(answer: MethodAnswer<Value>): MethodAnswer<Value> =>
  answer.ok || !isUnknown(answer)
    ? answer
    : refused(
        'method_unknown',
        'the running node is of an earlier version and cannot do this: stop it, start it again, then repeat the command',
      );

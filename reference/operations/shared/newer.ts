/** Questions that a running node may not know, because it was started before an update. */
import { refused, type Refused } from '#contracts/outcome.ts';
import type { MethodAnswer } from './method.ts';

/** An earlier version knows no such method, or the method but not this parameter or this kind of decision. */
const isUnknown = ({ status, reason }: Refused<string>): boolean =>
  status === 'method_unknown' ||
  (status === 'params_invalid' && /^(?:kind: |params: Unrecognized key)/.test(reason));

/** The answer to such a question. If an earlier version has refused it, this says what to do. */
export const newer = <Value>(answer: MethodAnswer<Value>): MethodAnswer<Value> =>
  answer.ok || !isUnknown(answer)
    ? answer
    : refused(
        'method_unknown',
        'the running node is of an earlier version and cannot do this: stop it, start it again, then repeat the command',
      );

/**
 * `murmuration-kit/linearizability`: checks whether a history of client operations is linearizable, which means that a
 * single copy of the data could have given the same answers, one operation at a time. It does not depend on Node.js, so
 * it also runs in a browser.
 */
export { timeBars } from '#reference/sim/linearizability/bars.ts';
export {
  checkLinearizability,
  type Linearizability,
  type LinearizabilityOptions,
} from '#reference/sim/linearizability/check.ts';
export type { Model, Operation } from '#reference/sim/linearizability/history.ts';
export {
  parseJepsenHistory,
  parseJepsenLog,
  type JepsenHistory,
  type JepsenOptions,
} from '#reference/sim/linearizability/jepsen/jepsen.ts';
export type { JepsenInput, JepsenValue } from '#reference/sim/linearizability/jepsen/operations.ts';
export { keyValue, type KeyValueInput } from '#reference/sim/linearizability/key-value.ts';
export { checkKeys, type KeysLinearizability } from '#reference/sim/linearizability/keys.ts';
export {
  register,
  type RegisterInput,
  type RegisterOutput,
} from '#reference/sim/linearizability/register.ts';

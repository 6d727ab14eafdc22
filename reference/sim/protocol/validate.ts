/** Validates the protocol that is given to `explore`, so that a mistake in it does not silently weaken the test. */
import type { Protocol, ProtocolFault } from '#contracts/protocol.ts';

const NODES_MAX = 32;
const FAULTS: readonly ProtocolFault[] = ['reorder', 'lose', 'duplicate', 'crash', 'skew'];
const LAW_GROUPS = ['always', 'invariants', 'eventually', 'sometimes'] as const;
const FIELDS = ['roles', 'faults', 'drift', 'settleMs', ...LAW_GROUPS];
const ROLE_FIELDS = ['code', 'names', 'request', 'openRequestsMax', 'lastRequests', 'mayDie'];

const demand = (isMet: boolean, place: string, expected: string, given: unknown): void => {
  if (!isMet) throw new RangeError(`${place}: expected ${expected}, got ${String(given)}`);
};

/** Throws a `RangeError` for an unknown field, because a misspelled one would silently do nothing. */
export const demandFields = (place: string, value: object, known: readonly string[]): void => {
  for (const field of Object.keys(value))
    demand(known.includes(field), place, `only the fields ${known.join(', ')}`, field);
};

/** Throws a `RangeError` that names the field. */
export const validate = (protocol: Protocol): void => {
  demandFields('protocol', protocol, FIELDS);
  const { roles, faults, drift = 0, settleMs = 1 } = protocol;
  demand(typeof roles === 'object', 'roles', 'an object', roles);
  const names = new Set<string>();
  for (const [role, given] of Object.entries(roles)) {
    const place = `roles.${role}`;
    demandFields(place, given, ROLE_FIELDS);
    const { code, mayDie = 0, openRequestsMax = 1 } = given;
    demand(typeof code === 'function', `${place}.code`, 'a function', typeof code);
    demand(Array.isArray(given.names), `${place}.names`, 'a list', given.names);
    for (const name of given.names) {
      const isWord = typeof name === 'string' && /^[^\s;\p{C}]+$/u.test(name);
      demand(isWord, `${place}.names`, 'strings without space and semicolon', JSON.stringify(name));
      demand(!names.has(name), `${place}.names`, 'each name once', `${name} again`);
      names.add(name);
    }
    const count = given.names.length;
    const isCount = Number.isInteger(mayDie) && mayDie >= 0 && mayDie <= count;
    demand(isCount, `${place}.mayDie`, `a whole number from 0 to ${count}`, mayDie);
    demand(openRequestsMax >= 1, `${place}.openRequestsMax`, '1 or more', openRequestsMax);
  }
  demand(names.size > 0 && names.size <= NODES_MAX, 'roles', `1 to ${NODES_MAX} nodes`, names.size);
  const expected = `a list of some of ${FAULTS.join(', ')}`;
  demand(Array.isArray(faults), 'faults', expected, faults);
  for (const fault of faults) demand(FAULTS.includes(fault), 'faults', expected, fault);
  demand(drift >= 0 && drift <= 0.5, 'drift', 'a number from 0 to 0.5', drift);
  demand(
    Number.isSafeInteger(settleMs) && settleMs > 0,
    'settleMs',
    'a whole number above 0',
    settleMs,
  );
  for (const group of LAW_GROUPS) {
    const laws = protocol[group] ?? {};
    const isTable =
      typeof laws === 'object' && Object.values(laws).every((law) => typeof law === 'function');
    demand(
      isTable,
      group,
      'an object with a function for each law',
      typeof laws === 'object' ? 'another value in it' : `a ${typeof laws}`,
    );
  }
};

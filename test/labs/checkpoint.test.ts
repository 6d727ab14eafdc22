/** What a check gets when its author leaves out the verb or the hints. */
import { expect, it } from 'vitest';
import { check, withHints, type Check } from '#labs/checkpoint.ts';

const OWN: Check['hints'] = ['a', 'b', 'c'];
const LISTED: Check['hints'] = ['x', 'y', 'z'];

const checkWith = (given: Partial<Pick<Check, 'verb' | 'hints'>>): Check =>
  check({
    id: '90.1',
    law: 'Nothing is wrong',
    points: 1,
    place: { file: 'code.ts', symbol: 'run' },
    inputs: () => [],
    observe: () => null,
    judge: () => undefined,
    proves: () => 'nothing',
    ...given,
  });

it('has the verb implement, unless it names another', () => {
  expect(checkWith({}).verb).toBe('implement');
  expect(checkWith({ verb: 'trace' }).verb).toBe('trace');
});

it('gets the hints under its id, unless it has its own', () => {
  const checks = withHints({ '90.1': LISTED }, [checkWith({}), checkWith({ hints: OWN })]);
  expect(checks.map(({ hints }) => hints)).toEqual([LISTED, OWN]);
});

it('is refused if it has no hints at all', () => {
  expect(() => withHints({ '90.2': LISTED }, [checkWith({})])).toThrow('90.1');
});

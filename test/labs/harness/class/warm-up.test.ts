/** A class can neither count the warm-up, nor give it a date or a weight. */
import { expect, it } from 'vitest';
import { byLabNumber, labsNamed } from '#labs/harness/class/labs.ts';

it.each(['00', '0', 'rumor', 'lab-00-rumor'])('refuses %s, and takes lab 01', (name) => {
  expect(() => labsNamed(`01,${name}`)).toThrow('counts for no mark');
  expect(() => byLabNumber('weights', [[name, 2]])).toThrow('counts for no mark');
  expect(labsNamed('01')).toMatchObject([{ number: '01' }]);
  expect(byLabNumber('weights', [['1', 2]])).toEqual({ '01': 2 });
});

/** The warm-up by hand: its laws hold for the reference, whatever the buttons of a play do. */
import { expect, it } from 'vitest';
import { WARM_UP } from '#labs/catalog.ts';
import { protocolRules } from '#labs/harness/play/protocol-rules.ts';
import { checkpoint } from '#labs/lab-00-rumor/checkpoint.ts';
import * as rumor from '#labs/lab-00-rumor/reference.ts';
import { createRandom } from '#reference/sim/random.ts';

const { own } = checkpoint;
const reference = { rumor };
const rules = protocolRules(WARM_UP.name, own);
const { names, verbs, trialsOf } = rules;

it('finds no fault in the reference, in 200 random plays', () => {
  const random = createRandom('clicks');
  const move = (verb) => () => `${verb} ${random.shuffle(names).slice(0, 2).join(' ')}`;
  const buttons = [
    ...['pass', 'pass', 'pass', 'lose', 'twice'].map(move),
    () => `ask ann spread ${random.pick(['friday', 'sunday'])}`,
    () => random.pick(['wait 1', 'wait 1', 'release', `stop ${random.pick(names)}`]),
  ];
  for (let play = 0; play < 200; play++) {
    const steps = [
      'ask ann spread friday',
      ...Array.from({ length: 15 }, () => random.pick(buttons)()),
    ];
    for (const { schedule } of trialsOf(steps))
      expect(own.check.judge(schedule, own.check.observe(reference, schedule))).toBeUndefined();
  }
});

it.each([
  'ask ann spread friday, drop ann, calm ann',
  'ask ann spread friday, calm, ask ann spread sunday, drop ann, calm ann',
])('lets a rumor die with its teller: %s', (line) => {
  const [schedule] = own.read(line).inputs;
  expect(own.check.judge(schedule, own.check.observe(reference, schedule))).toBeUndefined();
});

it('offers no restart, and refuses a second teller, because the laws cover neither', () => {
  expect([verbs.includes('stop'), verbs.includes('restart')]).toEqual([true, false]);
  expect(own.read('ask ben spread friday, ask ben spread sunday')).toHaveProperty('inputs');
  expect(own.read('ask ben spread friday, ask ann spread sunday').reason).toContain('only ben');
});

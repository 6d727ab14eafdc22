/** The warm-up by hand: its laws hold for the reference, whatever the buttons of a play do. */
import { expect, it } from 'vitest';
import { protocolRules } from '#labs/harness/play/protocol-rules.ts';
import { checkpoint } from '#labs/lab-00-rumor/checkpoint.ts';
import { createRandom } from '#reference/sim/random.ts';

const { own, reference } = checkpoint;
const { names, verbs, trialsOf } = protocolRules('lab-00-rumor', own);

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

it('offers no restart, and refuses a second teller, because the laws cover neither', () => {
  expect([verbs.includes('stop'), verbs.includes('restart')]).toEqual([true, false]);
  expect(own.read('ask ben spread friday, ask ben spread sunday')).toHaveProperty('inputs');
  expect(own.read('ask ben spread friday, ask ann spread sunday').reason).toContain('only ben');
});

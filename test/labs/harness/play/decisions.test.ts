/** Tests going back in a run, and steps that no longer fit. */
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { lettersAfter, withDecisions } from '#labs/harness/play/decisions.ts';
import { skippedIn } from '#labs/harness/play/guide.ts';
import { rulesOf } from '#labs/harness/play/lab-rules.ts';
import { lettersOf, stepFor } from '#labs/harness/play/letters.ts';
import * as register from '#labs/lab-16-register/reference.ts';
import { createRandom } from '#reference/sim/random.ts';

const OTHER_STEPS = {
  '07': ['write ben', 'wait 1', 'cut ann ben', 'mend ann ben', 'stop cleo', 'start cleo'],
  '15': ['timeout s2', 'propose', 'wait 0.1', 'cut s1 s2', 'stop s3', 'restart s3', 'read ann'],
  '16': ['ask ben read', 'wait 1', 'round ann s1 s2', 'stop s1', 'restart s1', 'drop ben'],
};

/** Returns the rules of a lab, and a function that plays steps on its reference. */
const referenceOf = async (number) => {
  const lab = findLab(number);
  const { own, reference } = await lab.checkpoint();
  const parts = number === '16' ? { register } : reference;
  const rules = rulesOf(lab, own, undefined);
  const record = (steps) => {
    const observation = rules.playCheck.observe(parts, rules.inputOf(steps));
    const recording = rules.recordingOf((rules.seenIn?.(observation) ?? observation).run);
    return { ...recording, events: withDecisions(recording.events) };
  };
  return { rules, record };
};

const waitingIn = (recording) => lettersOf(recording).filter(({ fate }) => fate === 'waits');
const waysOf = (letters) => letters.map((letter) => `${letter.event}: ${stepFor('pass', letter)}`);

it.each(Object.keys(OTHER_STEPS))(
  'knows which messages waited at each step, in lab %s',
  async (number) => {
    const { rules, record } = await referenceOf(number);
    const decisions = ['pass', 'pass', 'lose', 'twice', ...(rules.verbs ? [] : ['late'])];
    for (const seed of ['a', 'b', 'c']) {
      const random = createRandom(seed);
      const steps = [...rules.steps];
      const waited = new Map();
      while (steps.length < 20) {
        const waiting = waitingIn(record(steps));
        waited.set(steps.length, waysOf(waiting));
        const decides = waiting.length > 0 && random.next() < 0.6;
        steps.push(
          decides
            ? stepFor(random.pick(decisions), random.pick(waiting))
            : random.pick(OTHER_STEPS[number]),
        );
      }
      const whole = record(steps);
      for (const [count, ways] of waited) expect(waysOf(lettersAfter(whole, count))).toEqual(ways);
    }
  },
);

it.each([
  ['07', 'pass ann ben'],
  ['15', 'pass s1 s2'],
  ['16', 'pass ann s1'],
])('marks a delivery of a message that does not wait, in lab %s', async (number, step) => {
  const { rules, record } = await referenceOf(number);
  expect(skippedIn(record([...rules.steps, step]))).toEqual([]);
  expect(skippedIn(record([...rules.steps, step, step, 'wait 0.1']))).toEqual([3]);
});

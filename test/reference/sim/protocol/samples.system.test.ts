/** A sample of `npm run bench explore`: one planted mistake and one correct program of each protocol. */
import { describe, expect, it } from 'vitest';
import { explore } from '#reference/library/sim.ts';
import { SAMPLES } from '#test/support/protocols/samples.ts';

const sample = (name) => SAMPLES.find((each) => each.name === name);

describe('eight protocols', () => {
  it.each([
    ['register', 'acknowledges-first', 'linearizable'],
    ['commit', 'never-inquires', 'answered'],
    ['set', 'tags-begin-again', 'an add wins'],
    ['paxos', 'equal-ballots', 'agreement'],
    ['lease', 'no-margin-for-drift', 'one primary'],
    ['swim', 'timer-not-cancelled', 'suspected before dead'],
    ['snapshot', 'markers-leave-later', 'no money is made or lost'],
    ['shard', 'sending-not-stored', 'one owner'],
  ])('%s with %s breaks "%s", and its replay shows the same', (name, mistake, law) => {
    const [protocol] = sample(name).protocols(mistake);
    const failure = explore(protocol);
    expect(failure.law).toBe(law);
    expect(explore(protocol, { replay: failure.replay }).text).toBe(failure.text);
  });

  it('shrink to the same size from every seed, although a run may first move the shard around', () => {
    const [protocol] = sample('shard').protocols('stray-offer-accepted');
    const replays = [1, 2, 3, 4, 5].map((seed) => explore(protocol, { seed }).replay);
    expect(replays.map((replay) => replay.split('; ').length - 1)).toEqual([5, 5, 5, 5, 5]);
  });

  it.each(SAMPLES)('the correct $name raises no alarm', ({ correct, protocols }) => {
    expect(explore(protocols(correct[0])[0], { runs: 300 })?.text).toBeUndefined();
  });
});

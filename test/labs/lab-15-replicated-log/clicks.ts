/** Random plays of Raft: the steps that the buttons of the page give, in any order. */
import { lettersOf, stepFor } from '#labs/harness/play/letters.ts';
import { CLIENTS, SERVERS } from '#labs/harness/raft-world/step.ts';
import { createWorld } from '#labs/harness/raft-world/world.ts';
import { createRandom } from '#reference/sim/random.ts';

/** Each seed has its own favourite buttons, so some plays hold messages for long, and others lose most. */
export const drawClicks = (seed: string, program, count: number) => {
  const random = createRandom(seed);
  const size = random.pick([3, 3, 4, 5]);
  const world = createWorld({ size, seed }, () => program);
  const servers = SERVERS.slice(0, size);
  const server = () => random.pick(servers);
  const pair = () => random.shuffle(servers).slice(0, 2).join(' ');
  const ofLeader = (verb) => () =>
    random
      .shuffle(world.running().filter((each) => each.state().role === 'leader'))
      .slice(0, 1)
      .map(({ name }) => `${verb} ${name}`);
  const decide = (decision) => () => {
    const waiting = lettersOf(world.run()).filter(({ fate }) => fate === 'waits');
    return waiting.length > 0 ? [stepFor(decision, random.pick(waiting))] : [];
  };
  const request = () => {
    const [client, payee] = random.shuffle(CLIENTS);
    const step = `${random.pick([`pay ${client} ${payee} 5`, `read ${client}`])} at`;
    return random.next() < 0.7 ? ofLeader(step)() : [`${step} ${server()}`];
  };
  const buttons = [
    ...['pass', 'pass', 'pass', 'pass', 'lose', 'twice', 'late'].map(decide),
    ...['heartbeat', 'propose'].map(ofLeader),
    request,
    () => [`timeout ${server()}`],
    () => [`${random.pick(['stop', 'restart', 'restart'])} ${server()}`],
    () => [`${random.pick(['cut', 'mend'])} ${pair()}`],
    () => ['wait 0.1'],
    () => (random.next() < 0.2 ? ['release', 'wait 1', 'hold'] : ['release', 'hold']),
  ].flatMap((button) => Array(random.pick([0, 1, 1, 2, 8])).fill(button));

  world.start();
  const steps = [];
  for (let click = 0; click <= count; click++) {
    for (const step of click === 0 ? ['hold', 'timeout s1'] : random.pick(buttons)()) {
      world.play(step);
      steps.push(step);
    }
  }
  // Without some of its steps, a play decides about messages that are sent later.
  const removed = random.pick([0, 0, 0.3]);
  return { size, seed, steps: steps.filter((step) => step === 'hold' || random.next() >= removed) };
};

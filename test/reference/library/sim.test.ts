import { describe, expect, it } from 'vitest';
import {
  createSimulation,
  simulateCluster,
  type SimulationOptions,
} from '#reference/library/sim.ts';

/** Sends the numbers from 0 to 99; gives what arrived, and when. */
const arrivals = (options: SimulationOptions): readonly string[] => {
  const world = createSimulation<number>(options);
  const arrived: string[] = [];
  world.start('ben', (message, from) => {
    arrived.push(`${message} from ${from} at ${world.now()}`);
  });
  const ann = world.start('ann', () => undefined);
  for (let message = 0; message < 100; message++) ann.send('ben', message);
  world.run();
  return arrived;
};

describe('a simulated protocol', () => {
  it('has the same run for the same seed, and another for another', () => {
    const options = { loss: 0.3, duplicates: 0.3 };
    expect(arrivals({ seed: 1, ...options })).toEqual(arrivals({ seed: '1', ...options }));
    expect(arrivals({ seed: 1, ...options })).not.toEqual(arrivals({ seed: 2, ...options }));
  });

  it('loses and doubles as many messages as it was told', () => {
    expect(arrivals({ seed: 1 })).toHaveLength(100);
    expect(arrivals({ seed: 1, loss: 1 })).toEqual([]);
    expect(arrivals({ seed: 1, duplicates: 1 })).toHaveLength(200);
  });

  it('delivers copies, within the delay', () => {
    const world = createSimulation<Map<string, bigint>>({
      seed: 1,
      delayMsMin: 50,
      delayMsMax: 50,
    });
    const received: unknown[] = [];
    world.start('ben', (message) => void received.push(message, world.now()));
    const message = new Map([['ann', 1n]]);
    world.start('ann', () => undefined).send('ben', message);
    message.clear();
    world.run(49);
    expect(received).toEqual([]);
    world.run(1);
    expect(received).toEqual([new Map([['ann', 1n]]), 50]);
  });

  it('stops messages between parts of the network, until it has healed', () => {
    const world = createSimulation<string>({ seed: 1 });
    const received: string[] = [];
    world.start('ben', (message) => void received.push(message));
    const ann = world.start('ann', () => undefined);
    const heal = world.partition(['ann'], ['ben']);
    ann.send('ben', 'lost');
    world.run();
    heal();
    ann.send('ben', 'first');
    world.run();
    expect(received).toEqual(['first']);
  });

  it('ends what a node had begun when it crashes, and starts it again', () => {
    const world = createSimulation<string>({ seed: 1 });
    const received: string[] = [];
    const receive = (message: string): void => void received.push(message);
    const before = world.start('ben', receive);
    before.after(10, () => received.push('timer of the first start'));
    expect(() => world.start('ben', receive)).toThrow('ben runs already');
    before.send('ben', 'to the one that runs then');
    before.crash();
    before.send('ben', 'from nobody');
    const again = world.start('ben', receive);
    before.crash();
    const cancel = again.after(10, () => received.push('cancelled'));
    cancel();
    again.after(200, () => received.push('timer of the second start'));
    world.run();
    expect(received).toEqual(['to the one that runs then', 'timer of the second start']);
  });

  it('refuses what would not follow from the seed, and leaves the clock of the process as it was', () => {
    const now = Date.now;
    const running = (run: () => unknown) => () => {
      const world = createSimulation({ seed: 1 });
      world.after(1, run);
      world.run();
    };
    expect(running(() => Date.now())).toThrow('Date.now cannot be used in a simulation');
    expect(running(() => Math.random())).toThrow('Math.random cannot be used in a simulation');
    expect(Date.now).toBe(now);
  });

  it('refuses promises, also those that nobody returns: they would go on after the run', async () => {
    const world = createSimulation<string>({ seed: 1 });
    const store = async (message: string): Promise<void> => {
      await Promise.resolve();
      stored.push(message);
    };
    const stored: string[] = [];
    const ben = world.start('ben', (message) => {
      void store(message);
    });
    ben.send('ben', 'apples');
    ben.after(1_000, () => stored.push('timer'));
    expect(() => world.run()).toThrow('must be synchronous');
    expect(stored).toEqual([]);
    // Outside of a run, promises are as usual.
    await store('pears');
    world.run();
    expect(stored).toEqual(['apples', 'pears', 'timer']);
    const late: () => unknown = async () => Promise.resolve();
    world.after(1, late);
    expect(() => world.run()).toThrow('must be synchronous');
  });

  it('names an option that does not fit', () => {
    const creating = (options: object) => () => createSimulation(options as SimulationOptions);
    expect(creating({})).toThrow('seed: expected a text or a number, got undefined');
    expect(creating({ seed: Number.NaN })).toThrow('seed: expected a text or a number, got NaN');
    expect(creating({ seed: 1, loss: 5 })).toThrow('loss: expected a number from 0 to 1, got 5');
    expect(creating({ seed: 1, delayMsMin: 9, delayMsMax: 3 })).toThrow(/^delayMsMax: .* 9 /);
    const world = createSimulation({ seed: 1 });
    expect(() => world.run(Infinity)).toThrow(/^forMs: .* got Infinity$/);
    expect(() => world.after(-1, () => undefined)).toThrow(/^delayMs: .* got -1$/);
  });
});

describe('a simulated cluster of nodes', () => {
  const options = { seed: 7, nodes: 3, payments: 12, crashes: 1, partitions: 1 };

  it('holds its laws, with the same run for the same seed, next to a program that goes on', async () => {
    const runs = [simulateCluster(options), simulateCluster({ ...options, seed: '7' })];
    // The simulation must not take the clock from whoever runs now, and must give it back.
    expect(Date.now()).toBeGreaterThan(0);
    const [first, second] = await Promise.all(runs);
    expect(first).toMatchObject({ verdict: 'held', violations: [] });
    expect(first!.confirmed).toBeGreaterThan(0);
    expect(second).toEqual(first);
    expect(Date.now()).toBeGreaterThan(0);
  });

  it('refuses options out of range', async () => {
    await expect(simulateCluster({ seed: 1, nodes: 1 })).rejects.toThrow(
      'nodes: expected a number from 2 to 200, got 1',
    );
    await expect(simulateCluster({ seed: 1, crashes: 0.5 })).rejects.toThrow(RangeError);
    await expect(simulateCluster({ seed: 1, loss: Number.NaN })).rejects.toThrow(RangeError);
  });
});

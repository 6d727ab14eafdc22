/** The learner's own schedules: how their file is read, played and named by a token. */
import { describe, expect, it } from 'vitest';
import { wholePlay } from '#labs/harness/gossip-world/draw.ts';
import { judgeRun } from '#labs/harness/gossip-world/laws.ts';
import { lineOf, readLine, withDigests, withoutDigests } from '#labs/harness/gossip-world/own.ts';
import { numberOf, stepOf } from '#labs/harness/gossip-world/step-numbers.ts';
import { NAMES, readStep, type Step } from '#labs/harness/gossip-world/step.ts';
import { play } from '#labs/harness/gossip-world/world.ts';
import { own } from '#labs/lab-07-gossip-sync/checks/gossip.ts';
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip } from '#contracts/gossip.ts';
import { createRandom } from '#reference/sim/random.ts';
import { create as solution } from '#solutions/lab-07-gossip-sync/gossip.ts';

const THREE_NODES = ['ann', 'ben', 'cleo'] as const;
const VERBS =
  `write write write write pass pass pass pass lose twice late stop start cut mend part meet
  wait release hold`.split(/\s+/);

const drawn = (seed: number): Step[] => {
  const random = createRandom(`own ${seed}`);
  const steps = Array.from({ length: 4 + random.integer(24) }, () => {
    const verb = random.pick(VERBS);
    const [left, right] = random.shuffle(THREE_NODES);
    if (verb === 'wait') return `wait ${1 + random.integer(12)}`;
    if (verb === 'hold' || verb === 'release') return verb;
    if (['write', 'stop', 'start'].includes(verb)) return `${verb} ${left}`;
    const place = random.next() < 0.3 && /pass|lose|twice|late/.test(verb) ? ' 2' : '';
    return `${verb} ${left} ${right}${place}`;
  });
  return (random.next() < 0.6 ? ['hold', ...steps] : steps) as Step[];
};

describe('a line of the file', () => {
  it.each([
    ['ann, ben: write ann, wait 2', 'ann, ben: write ann, wait 2'],
    ['  Ann ,BEN:  write   Ann,wait 2,  ', 'ann, ben: write ann, wait 2'],
    ['write cleo', 'ann, ben, cleo: write cleo'],
    [
      'ann, ben, cleo (no link between ann and cleo): write ann',
      'ann, ben, cleo: part ann cleo, write ann',
    ],
    [
      'ann, ben: hold, lose ann ben 2, stop ben, start ben',
      'ann, ben: hold, lose ann ben 2, stop ben, start ben',
    ],
  ])('%s is read', (line, wanted) => {
    const read = readLine(line);
    expect(typeof read === 'string' ? read : lineOf(read)).toBe(wanted);
  });

  it.each([
    ['ann, bob: write ann', '"bob" is no node'],
    ['ann, ben: los ann ben', '"los ann ben" is no step among ann, ben'],
    ['ann, ben: write cleo', '"write cleo" is no step among ann, ben'],
    ['ann: write ann', 'at least two nodes'],
    ['ann, ben:', 'no step'],
    [`ann, ben: ${'write ann, '.repeat(201)}`, '201 steps; 200 are the most'],
    ['ann, ben: wait 3000, wait 3000', 'waits for 6000 s'],
  ])('%s is refused', (line, reason) => {
    expect(readLine(line)).toContain(reason);
  });
});

describe('the file', () => {
  it('has comments and empty lines, and names the first line that is wrong', () => {
    const text = '# one\n\nann, ben: write ann\n';
    expect(own.read(text)).toMatchObject({ inputs: { length: 2 } });
    expect(own.read(`${text}ann, ben: jump`)).toMatchObject({ line: 4 });
  });

  it('has fifty schedules at most', () => {
    expect(own.read('write ann\n'.repeat(50))).toMatchObject({ inputs: { length: 100 } });
    expect(own.read('write ann\n'.repeat(51))).toMatchObject({ line: 51 });
  });
});

describe('steps as numbers', () => {
  const steps = [
    'hold',
    'release',
    'wait 0.5',
    'wait 3600',
    'write dora',
    'stop ann',
    'start cleo',
    'cut ann ben',
    'mend ben ann',
    'part cleo dora',
    'meet dora ann',
    'lose ann ben',
    'lose ann ben 2',
    'twice ben ann 9',
    'late cleo ann',
    'pass dora cleo 12',
    'fork ann ben',
    'pay ann ben 1',
    'pay dora cleo 999999',
  ] as const;

  it.each(steps)('%s comes back', (step) => {
    expect(readStep(step, NAMES)).toBeDefined();
    expect(stepOf(numberOf(step))).toBe(step);
  });

  it('keep their numbers from version to version', () => {
    expect(steps.map(numberOf)).toEqual([
      1, 2, 160, 1152000, 99, 4, 69, 134, 39, 456, 105, 138, 650, 4139, 76, 5997, 142, 655,
      511999855,
    ]);
  });

  it('name a whole schedule', () => {
    const { written } = own.check;
    for (const ending of [withDigests, withoutDigests]) {
      const schedule = ending({ names: ['ann', 'cleo'], steps: ['hold', 'write ann'] });
      expect(written!.read(written!.write(schedule)!)).toEqual(schedule);
    }
  });
});

it('finds a node that passes nothing on, where two have no link', () => {
  const given = readLine(
    'input ann, ben, cleo (no connection between ann and cleo): write cleo # one',
  );
  if (typeof given === 'string') throw new Error(given);
  const onlyOwn: CreateGossip = (options) => {
    const gossip = solution(options);
    const isNews = ({ effect }: Effect): boolean => effect !== 'broadcast';
    return {
      ...gossip,
      receive: (now, peer, message) => gossip.receive(now, peer, message).filter(isNews),
    };
  };
  const whole = wholePlay(withoutDigests(given));
  const run = play(whole, () => ({ gossip: onlyOwn }));
  expect(judgeRun(whole, run, { everywhere: true })?.headline).toBe('cleo#1 never reaches ann');
});

describe('correct gossip', () => {
  const count = 400;

  it.each([
    ['the reference', {}],
    ['the solution', { gossip: solution }],
  ])('of %s keeps every law, whatever waits, is lost, or stops', (_, layers) => {
    for (let seed = 0; seed < count; seed++) {
      for (const ending of [withoutDigests, withDigests]) {
        const given = wholePlay(ending({ names: THREE_NODES, steps: drawn(seed) }));
        const run = play(given, () => layers);
        expect(judgeRun(given, run, { everywhere: true, prompt: true })).toBeUndefined();
      }
    }
  });

  it('gets what a step lets pass, and the rest once all is released', () => {
    const steps: Step[] = ['hold', 'write ann', 'write ann', 'pass ann ben 2'];
    const held = play({ names: THREE_NODES, seed: 'own', steps });
    const fates = held.events.flatMap((event) =>
      event.on === 'say' && event.held && event.to === 'ben' ? [event.fate] : [],
    );
    expect(fates).toEqual(['waits', 'arrives']);
    expect(held.end['ben']).toMatchObject({ count: 0, waiting: 1 });
    const released = play({ names: THREE_NODES, seed: 'own', steps: [...steps, 'release'] });
    expect(released.end['ben']).toMatchObject({ count: 2, waiting: 0 });
  });
});

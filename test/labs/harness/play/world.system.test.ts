/** The world of a learner's folder: what is played there is what the lab's own check finds. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { replay } from '#labs/harness/grading/grade.ts';
import { openWorld } from '#labs/harness/play/open-world.ts';
import { FIRST_STEPS, gossipRules } from '#labs/harness/play/gossip-rules.ts';
import type { PlayWorld } from '#labs/harness/play/world.ts';
import { cleanUp, ROOT, temporary, within } from '#test/support/command.ts';

const lab = findLab('07')!;
const SOLUTION = `solutions/${lab.name}`;
/** An entry that arrives before what it names is forgotten. */
const DROPS = [
  'else waiting = [...waiting, opened];',
  'else if (log.missing(opened).length === 0) waiting = [...waiting, opened];',
] as const;
/** Whoever joins is never spoken to again: any schedule shows it. */
const FORGETS = ['listeners.add(peer);', 'void listeners;'] as const;
const LOST = ['hold', 'write ann', 'lose ann ben', 'lose ann cleo', 'write ann', 'pass ann ben'];

const worlds: PlayWorld[] = [];
afterEach(async () => {
  await Promise.all(worlds.splice(0).map((world) => world.close()));
});
afterAll(cleanUp);

const edit = (folder: string, find: string, replace: string): void => {
  const path = join(folder, 'gossip.ts');
  const text = readFileSync(path, 'utf8');
  expect(text.split(find)).toHaveLength(2);
  writeFileSync(
    path,
    text.replace(find, () => replace),
  );
};

const open = (from: string, find = '', replace = '') => {
  const folder = temporary();
  cpSync(join(ROOT, from), folder, { recursive: true });
  if (find !== '') edit(folder, find, replace);
  const subject = { name: 'mine', folder, words: '', pathOf: (file: string) => `mine/${file}` };
  const world = openWorld({ lab, subject, rules: gossipRules() });
  worlds.push(world);
  return { world, folder };
};

describe('right code', () => {
  it('has two messages that wait at the beginning, and nothing to find', async () => {
    const { world } = open(SOLUTION);
    const played = await world.play(FIRST_STEPS, 'mine');
    expect(Object.keys(played)).toEqual(['recording']);
    const waiting = played.recording.events.filter(
      (event) => event.on === 'say' && event.fate === 'waits',
    );
    expect(new Set(waiting.map((event) => event.on === 'say' && event.to))).toEqual(
      new Set(['ben', 'cleo']),
    );
  });

  it('refuses what is no step, and goes on', async () => {
    const { world } = open(SOLUTION);
    await expect(world.play(['fly ann'], 'mine')).rejects.toThrow('no step of a schedule: fly ann');
    expect((await world.play([], 'mine')).recording.names).toEqual(['ann', 'ben', 'cleo']);
  });
});

describe('code with a fault', () => {
  it('has an outlook, a line of its own, a token, and a run that shows it', async () => {
    const { world, folder } = open(SOLUTION, ...DROPS);
    const { outlook, ending, token, recording } = await world.play(LOST, 'mine');
    expect(outlook).toMatchObject({
      headline: 'ann#1 never reaches ben',
      where: expect.stringMatching(/^mine\/gossip\.ts:\d+ {2}take$/) as string,
      about: { node: 'ben', entry: 'ann#1' },
    });
    expect(recording.finding).toBeUndefined();
    expect(ending?.finding).toEqual(outlook);
    const again = await replay(token!, { lab, subject: 'mine', folder, ownSeed: 'x' });
    expect([again.verdict, again.finding?.headline]).toEqual(['fail', outlook?.headline]);
    expect((await world.play(LOST, 'reference')).outlook).toBeUndefined();
  });

  it('is told at once of a law that is broken already', async () => {
    const { world } = open(
      SOLUTION,
      'for (let record = ready(); record; record = ready()) {',
      'for (const record of [ready()].filter((each) => each !== undefined)) {',
    );
    const steps = ['hold', 'write ann', 'write ann', 'pass ann ben 2'];
    expect((await world.play(steps, 'mine')).recording.finding).toBeUndefined();
    const { recording, outlook, token } = await world.play([...steps, 'pass ann ben'], 'mine');
    expect(recording.finding?.headline).toMatch(/^ben keeps ann#2 waiting/);
    expect(recording.events[recording.finding!.about!.event!]).toMatchObject({ node: 'ben' });
    expect([outlook, typeof token]).toEqual([undefined, 'string']);
  });

  it.each([
    ['after some steps', DROPS, [...LOST, 'wait 1', 'write cleo']],
    ['without any step', FORGETS, ['hold']],
  ])('is kept once, as a short schedule that the lab plays: %s', async (_name, fault, steps) => {
    const { world, folder } = open(SOLUTION, ...fault);
    const verdict = async () => {
      const terms = { seed: 'x', ownSeed: 'x', checks: ['07.15'] };
      const { checks } = await grade({ lab, subject: 'mine', folder, ...terms });
      return checks.map((each) => [each.verdict, typeof each.finding]);
    };
    const kept = await world.keep(steps, 'mine');
    expect(await world.keep(steps, 'mine')).toEqual(kept);
    expect(kept.line).toMatch(/^ann, ben, cleo: .*write ann/);
    expect(kept.line.split(',').length).toBeLessThan(LOST.length + 2);
    expect(readFileSync(join(folder, 'schedules.txt'), 'utf8')).toBe(`${kept.line}\n`);
    expect(await verdict()).toEqual([['fail', 'object']]);
    edit(folder, fault[1], fault[0]);
    expect(await verdict()).toEqual([['pass', 'undefined']]);
  });

  it.each([
    ['mine', []],
    ['reference', DROPS],
  ])('is not seen in %s: the steps are kept as they are', async (whose, fault) => {
    const { world, folder } = open(SOLUTION, ...fault);
    await world.keep(LOST, whose);
    const line = `ann, ben, cleo: ${LOST.join(', ')}\n`;
    expect(readFileSync(join(folder, 'schedules.txt'), 'utf8')).toBe(line);
  });

  it('is played anew after a save', async () => {
    const { world, folder } = open(SOLUTION, ...DROPS);
    expect((await world.play(LOST, 'mine')).outlook).toBeDefined();
    const saved = new Promise<void>((resolve) => world.saved(resolve));
    edit(folder, DROPS[1], DROPS[0]);
    await within('the save to be seen', saved);
    expect((await world.play(LOST, 'mine')).outlook).toBeUndefined();
  });
});

describe('the checks of the lab', () => {
  it('name the first that fails, and the first task that is not written, as the terminal does', async () => {
    const { world, folder } = open(
      SOLUTION,
      "if (timer === 'ask') return askAgain();",
      "throw Object.assign(new Error(), { name: 'Unfinished', task: '07.6' });",
    );
    expect(await world.standing()).toMatchObject({ unwritten: { check: '07.6' } });
    const saved = new Promise<void>((resolve) => world.saved(resolve));
    edit(folder, DROPS[0], DROPS[1]);
    await within('the save to be seen', saved);
    expect(await world.standing()).toMatchObject({
      failing: { check: '07.6', where: expect.stringContaining('mine/gossip.ts:') as string },
    });
  });
});

describe('code that does not get to the end', () => {
  const TAKE = 'const take = ';

  it('is told with its line where it throws, and what happened before is there', async () => {
    const { world } = open(
      SOLUTION,
      TAKE,
      `${TAKE}(): never => { throw new Error('oh'); }; const other = `,
    );
    const { problem, recording, outlook } = await world.play(FIRST_STEPS, 'mine');
    expect(problem?.reason).toMatch(/^gossip\.ts:\d+ throws Error: oh$/);
    expect(problem?.where).toMatch(/^mine\/gossip\.ts:\d+ {2}take$/);
    expect(outlook).toBeUndefined();
    expect(recording.events.some((event) => event.on === 'write')).toBe(true);
  });

  it('is ended where it has no end, and shows the steps before', async () => {
    const { world } = open(SOLUTION, TAKE, `${TAKE}(): never => { for (;;); }; const other = `);
    const { problem, recording } = await world.play(['hold', 'wait 1', 'write ann'], 'mine');
    expect(problem?.reason).toMatch(/^gossip\.ts:\d+ is a loop that has not ended/);
    const steps = recording.events.flatMap((event) => (event.on === 'step' ? [event.step] : []));
    expect(steps).toEqual(['hold', 'wait 1']);
    expect(problem?.step).toBe('write ann');
  });

  it('says so if the error comes only after the steps', async () => {
    const { world } = open(
      SOLUTION,
      TAKE,
      `${TAKE}(): never => { throw new Error('oh'); }; const other = `,
    );
    const { problem } = await world.play(['hold'], 'mine');
    expect(problem).toMatchObject({ reason: expect.stringContaining('oh'), isInEnding: true });
  });

  it('says what cannot be read', async () => {
    const { world } = open(SOLUTION, TAKE, 'const const take = ');
    const { problem, recording } = await world.play(FIRST_STEPS, 'mine');
    expect(problem?.reason).toMatch(/^gossip\.ts:\d+ has a syntax error: /);
    expect(recording.names).toEqual(['ann', 'ben', 'cleo']);
  });

  it('names the task that is not written, and plays on without it', async () => {
    const { world } = open(`labs/${lab.name}/stub`);
    const stub = await world.play(['write ann', 'wait 20'], 'mine');
    expect(stub.problem).toMatchObject({
      task: '07.4',
      reason: 'task 07.4 is not written yet',
      where: expect.stringContaining('mine/log.ts:') as string,
    });
    expect(stub.recording.events.some((event) => event.on === 'write')).toBe(true);
    expect(stub.outlook).toBeUndefined();
  });

  it('has entries that arrive while comparing is not written', async () => {
    const { world } = open(
      SOLUTION,
      "if (timer === 'ask') return askAgain();",
      "if (timer === 'ask') return askAgain();\n      throw Object.assign(new Error(), { name: 'Unfinished', task: '07.7' });",
    );
    const { recording, problem } = await world.play(['write ann', 'wait 30', 'write ben'], 'mine');
    expect(problem?.task).toBe('07.7');
    const delivered = recording.events.filter((event) => event.on === 'deliver');
    expect(delivered).toHaveLength(6);
  });
});

/** The page on worlds, and the experiments of the chapter on hierarchy, agree with the code. */
import { describe, expect, it } from 'vitest';
import { grouped } from '#reference/commands/swarm/chart.ts';
import { swarm } from '#reference/commands/swarm/swarm.ts';
import { AGENTS_MAX, CONTACTS_MAX, FAN_OUT_MAX } from '#reference/commands/swarm/world/plan.ts';
import { world } from '#reference/commands/swarm/world/world.ts';
import { INTERVAL_MS, QUIET_MS, WARM_UP_MS } from '#reference/swarm/worlds/spread.ts';
import { CHURN_MS, UNRELIABLE_LOSS } from '#reference/swarm/worlds/members.ts';
import {
  NEWEST_WEIGHT,
  PAUSE_MS,
  PEER_CHOICES,
  SUCCESS_MIN,
} from '#reference/swarm/worlds/peers.ts';
import { DELAY_SPREAD, INSIDE_MS, WORLDS } from '#reference/swarm/worlds/worlds.ts';
import { reportFailure } from '#reference/terminal/exit.ts';
import { inProcessOf } from '#test/support/command.ts';
import { code, fenced, hasTables, namesUnder, pageOf, sectionOf, wordsOf } from './page.ts';

const PAGE = 'swarm-worlds';
const CHAPTER = 'modules/14-hierarchy-and-scale.md';

const printed = async (words: string): Promise<string> =>
  (await inProcessOf({ node: swarm, reportFailure })(...words.split(' '))).out;

hasTables(PAGE, {
  words: () => wordsOf(world.optionSpec),
});

it('lists all worlds and all choices of peers', () => {
  expect(namesUnder(PAGE, 'The two worlds')).toEqual(WORLDS);
  expect(namesUnder(PAGE, 'Peers')).toEqual(PEER_CHOICES);
});

it('has the numbers and the borrowed words of the code', () => {
  const page = pageOf(PAGE).replace(/\s+/g, ' ');
  for (const fact of [
    world.borrowed.map(code).join(', '),
    `at most ${grouped(AGENTS_MAX)} agents`,
    `The fan-out is at most ${FAN_OUT_MAX},`,
    `times fan-out is at most ${grouped(CONTACTS_MAX)}.`,
    `${INSIDE_MS} ms inside a region`,
    `plus or minus ${100 * DELAY_SPREAD} %`,
    `Every ${INTERVAL_MS} ms`,
    `rate = ${1 - NEWEST_WEIGHT} * rate + ${NEWEST_WEIGHT} *`,
    `below ${SUCCESS_MIN}, the agent pauses that peer for ${grouped(PAUSE_MS)} ms`,
    `gossiped for ${grouped(WARM_UP_MS)} ms`,
    `chance of ${100 * UNRELIABLE_LOSS} %`,
    `in the first ${CHURN_MS} ms`,
    `the state for ${grouped(QUIET_MS)} ms`,
  ]) {
    expect(page).toContain(fact);
  }
});

it('has the fields of json', async () => {
  const fields = Object.keys(JSON.parse(await printed('20 world regions seed 1 json')) as object);
  expect(namesUnder(PAGE, 'JSON').sort()).toEqual(fields.sort());
});

describe('the chapter on hierarchy', async () => {
  const commands = sectionOf(CHAPTER, 'Near and Far').match(/(?<=^ {4}npm run swarm ).*/gm)!;
  const outputs = await Promise.all(commands.map(printed));
  const figures = outputs.map((out) => out.split('\n\n')[2]!);
  /** Each experiment has two commands. */
  const experiment = (index: number) => (): string =>
    fenced('text', figures[2 * index]!, '', figures[2 * index + 1]!);
  hasTables(CHAPTER, {
    'near peers': experiment(0),
    groups: experiment(1),
    learning: experiment(2),
  });
});

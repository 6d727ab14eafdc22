/**
 * The worlds of the swarm simulator. A world defines where the agents are, and how long a message takes from one agent
 * to another.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { nextWord, peerAt, streamOf } from '../engines/draws.ts';
import { nearestAmong, type Point } from './nearest.ts';

export const WORLDS = ['regions', 'plane'] as const;
export type WorldName = (typeof WORLDS)[number];

export interface SwarmWorld {
  readonly agents: number;
  /** The number of areas. An area is a region, or a cell of the plane. Cells are numbered row by row. */
  readonly areas: number;
  /** The place of each agent. Only the plane has places. */
  readonly places?: readonly Point[];
  areaOf(agent: AgentNumber): number;
  /** The time of one message, in whole milliseconds. It is the same in both directions. */
  delayMs(from: AgentNumber, to: AgentNumber): number;
  /** Returns up to `count` other agents, the nearest first. */
  nearest(agent: AgentNumber, count: number): readonly AgentNumber[];
}

/** Each use of randomness has its own seed, so that one more fault does not move the agents, for example. */
const USES = ['places', 'delays', 'nearest', 'unreliable', 'churn', 'times', 'rounds'] as const;

/** The seed for one use of randomness in a run. */
export const seedFor = (use: (typeof USES)[number], seed: number): number =>
  streamOf(seed, USES.indexOf(use));

/** A number from 0 to below 1, made from 32 random bits. */
export const fractionOf = (word: number): number => (word >>> 0) / 2 ** 32;

export interface SwarmWorldOptions {
  readonly agents: number;
  /** The time of a message between two regions, or between opposite corners of the plane. */
  readonly delayMs: number;
  readonly seed: number;
}

/** The time of a message inside a region. */
export const INSIDE_MS = 2;
/** Between two regions, the delay of a pair of agents differs from `delayMs` by up to this share. */
export const DELAY_SPREAD = 0.2;

/** The first agent of a region. Regions have consecutive agents, and their sizes differ by at most 1. */
export const regionStart = (agents: number, regions: number, region: number): AgentNumber =>
  Math.ceil((region * agents) / regions);

/** Regions with fast links inside, and slow links between them. Each region needs at least 2 agents. */
export const createRegions = (
  { agents, delayMs, seed }: SwarmWorldOptions,
  regions: number,
): SwarmWorld => {
  const [delaysSeed, nearestSeed] = [seedFor('delays', seed), seedFor('nearest', seed)];
  const areaOf = (agent: AgentNumber): number => Math.floor((agent * regions) / agents);
  return {
    agents,
    areas: regions,
    areaOf,
    delayMs(from, to) {
      if (areaOf(from) === areaOf(to)) return INSIDE_MS;
      const word = streamOf(streamOf(delaysSeed, Math.min(from, to)), Math.max(from, to));
      return Math.round(delayMs * (1 + DELAY_SPREAD * (2 * fractionOf(word) - 1)));
    },
    // All members of a region are equally near, so the seed chooses among them.
    nearest(agent, count) {
      const start = regionStart(agents, regions, areaOf(agent));
      const others = regionStart(agents, regions, areaOf(agent) + 1) - start - 1;
      const found = new Set<AgentNumber>();
      let word = streamOf(nearestSeed, agent);
      while (found.size < Math.min(count, others)) {
        word = nextWord(word);
        found.add(start + peerAt(word, agent - start, others));
      }
      return [...found];
    },
  };
};

/** The plane has up to this many cells in a row. */
const SIDE_MAX = 8;
/** A small swarm has fewer cells, so that a cell has about this many agents or more. */
const CELL_AGENTS_MIN = 4;

/** A square with agents at random places, and agent 0 in the centre. The delay grows with the distance. */
export const createPlane = ({ agents, delayMs, seed }: SwarmWorldOptions): SwarmWorld => {
  const placesSeed = seedFor('places', seed);
  const drawn = (index: number): number => fractionOf(streamOf(placesSeed, index));
  const places = Array.from({ length: agents }, (_, agent): Point =>
    agent === 0 ? { x: 0.5, y: 0.5 } : { x: drawn(2 * agent), y: drawn(2 * agent + 1) },
  );
  const side = Math.min(SIDE_MAX, Math.ceil(Math.sqrt(agents / CELL_AGENTS_MIN)));
  return {
    agents,
    areas: side * side,
    places,
    areaOf: (agent) =>
      Math.floor(places[agent]!.y * side) * side + Math.floor(places[agent]!.x * side),
    delayMs(from, to) {
      const [here, there] = [places[from]!, places[to]!];
      const shareOfDiagonal = Math.sqrt(((here.x - there.x) ** 2 + (here.y - there.y) ** 2) / 2);
      return 1 + Math.round((delayMs - 1) * shareOfDiagonal);
    },
    nearest: nearestAmong(places),
  };
};

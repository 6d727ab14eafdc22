/**
 * The faulty nodes for the questions of lab 07 (gossip sync). Each wraps the reference's gossip and adds one fault. In
 * `explain` the learner writes a schedule that exposes a fault, and in `debug` finds one that is planted in a cluster.
 */
import type { Effect } from '#contracts/effects.ts';
import type { CreateGossip, Gossip } from '#contracts/gossip.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Json } from '#contracts/identifiers.ts';
import { create as createReference } from '#reference/layers/gossip/gossip.ts';
import type { PlantedFaults } from '#labs/harness/gossip-world/three-nodes.ts';
import { changing, hearing, saying } from '#reference/sim/canary/gossip.ts';

/** A gossip that ignores gaps: it acts as if it had all of an author's entries up to the largest number it has seen. */
const countsOverHoles: CreateGossip = (options) => {
  const largest = new Map<Did, number>();
  const { reconciliation } = options;
  const note = (claims: readonly Json[]): void => {
    for (const claim of claims) {
      const { author, sequence } = claim as { readonly author?: Did; readonly sequence?: number };
      if (author === undefined || sequence === undefined) continue;
      largest.set(author, Math.max(sequence, largest.get(author) ?? 0));
    }
  };
  const inner = createReference({
    ...options,
    reconciliation: {
      ...reconciliation,
      request(knowledge, digest) {
        const request = reconciliation.request(knowledge, digest);
        const ranges = request.ranges.filter(({ author, to }) => to > (largest.get(author) ?? 0));
        return { ...request, ranges };
      },
    },
  });
  const silent = (effects: readonly Effect[]): readonly Effect[] =>
    effects.filter((each) => each.effect !== 'send' || each.message.type !== 'request');
  return {
    ...changing(inner, silent),
    receive(now, peer, message) {
      if ('records' in message) note(message.records);
      return silent(inner.receive(now, peer, message));
    },
  };
};

const linksMissing = (claim: Json, { knowledge }: Gossip): boolean => {
  const { previous, parents } = claim as { previous: never; parents: readonly never[] };
  return [previous, ...parents].some((id) => id !== null && !knowledge.has(id));
};

/** All faults, by the names that an answer to `debug` uses. `does` describes the behaviour of the faulty node. */
export const FAULTS = {
  'counts-over-holes': {
    part: 'clock',
    does: 'asks for entries of an author only if a digest has a larger number than it has seen, and never by id. Its own digests are right',
    layers: { gossip: countsOverHoles },
  },
  'deaf-to-digests': {
    part: 'pull',
    does: 'receives digests and never pulls',
    layers: {
      gossip: hearing((message) => (message.type === 'digest' ? undefined : message))(
        createReference,
      ),
    },
  },
  'never-says-what-it-holds': {
    part: 'pull',
    does: 'sends no digest',
    layers: { gossip: saying(({ type }) => type !== 'digest')(createReference) },
  },
  'refuses-to-serve': {
    part: 'pull',
    does: 'answers no pull',
    layers: { gossip: saying(({ type }) => type !== 'pull-response')(createReference) },
  },
  'never-pushes': {
    part: 'push',
    does: 'announces nothing',
    layers: { gossip: saying(({ type }) => type !== 'announce')(createReference) },
  },
  'drops-what-waits': {
    part: 'wait',
    does: 'drops an announced entry if one of its parents is missing, and does not ask for that parent',
    layers: {
      gossip: hearing((message, inner) =>
        message.type === 'announce'
          ? { ...message, records: message.records.filter((claim) => !linksMissing(claim, inner)) }
          : message,
      )(createReference),
    },
  },
} as const satisfies PlantedFaults;

export type Fault = keyof typeof FAULTS;

/**
 * The tactics of Byzantine stewards ("liars") in a simulated council. They sign any record in the council's topic, and
 * choose which nodes receive it.
 *
 * A liar learns each record of an honest steward at the moment of signing, and partitions do not affect it. It signs
 * only well-formed records, because nodes stop listening to a peer that sends others. Most of its records have no
 * predecessor, or directly follow its announcement that it supports ordering (the stewards' consensus). So its chain
 * forks at each of them, and each can be sent without the others.
 */
import { COUNCIL_TOPIC, type Decision, type ProposalBody } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { epochOf, STEPS, tagOf, type CouncilDraft, type Step } from '#contracts/ordering.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { isProposal, type Proposal, type Vote } from '#reference/layers/council/chain.ts';
import { NO_DISPUTE } from '#reference/layers/council/notices.ts';
import { createPool, mutate } from '#reference/swarm/mutator.ts';
import type { Liar } from '../adversary/liar.ts';
import type { Random } from '../random.ts';

/** What a tactic can know and do. */
interface Means {
  readonly random: Random;
  /** The epoch, the number and the previous certificate for the next binding proposal. */
  readonly next: () => Omit<ProposalBody, 'decision'>;
  /** A checkpoint that honest nodes consider valid. */
  readonly checkpoint: () => Decision | undefined;
  /** The linked nodes, in two halves that are chosen at random. */
  readonly halves: () => readonly (readonly Did[])[];
  /** Signs a record and sends it to these nodes. Returns its id, or undefined if no record has this form. */
  readonly show: (draft: CouncilDraft, to: readonly Did[], how?: Showing) => RecordId | undefined;
}

interface Showing {
  readonly delayMs?: number;
  /** The timestamp of the record. The default is 0, so that equal drafts give the same record. */
  readonly timestamp?: number;
  /** The record does not follow the announcement. */
  readonly isUnannounced?: boolean;
  /** The record follows this one of the liar, and is shown with all records before it. */
  readonly previous?: RecordId | undefined;
}

/** The answer of a liar to each record of an honest steward. */
export type Reaction = (record: Proposal | Vote) => void;

export interface Tactic {
  readonly summary: string;
  /** The share of the liars who use it. 0: only a scenario gives it to them. */
  readonly share: number;
  readonly begin: (means: Means) => Reaction;
}

const WITHHELD_MS_MAX = 15_000;
/** The most withdrawals that a liar signs for one number. All these records must fit in one message. */
const RETRACTIONS_MAX = 8;

const vote = (epoch: number, number: number, proposal: RecordId): CouncilDraft => ({
  kind: 'icn/vote/1',
  body: { epoch, number, proposal },
});
const proposal = (body: ProposalBody): CouncilDraft => ({ kind: 'icn/proposal/1', body });
const tagged = (step: Step, index = 0): number => epochOf({ step, index });

/** A copy of a vote, or the vote for a proposal. */
const echoOf = (record: Proposal | Vote): CouncilDraft => {
  const { epoch, number } = record.body;
  return vote(epoch, number, isProposal(record) ? record.id : record.body.proposal);
};

/** Signs a binding proposal and prevotes for it. Half of the time it also precommits and votes, so that it helps. */
const push = (means: Means, decision: Decision, to: readonly Did[], timestamp = 0): void => {
  const { random, next, show } = means;
  const { epoch, number } = next();
  const id = show(proposal({ ...next(), decision }), to, { timestamp });
  if (id === undefined) return;
  const help = random.next() < 0.5 ? [tagged('precommit'), epoch] : [];
  for (const each of [tagged('prevote'), ...help]) show(vote(each, number, id), to);
};

const flatter: Tactic['begin'] = ({ show }) => {
  return (record) => void show(echoOf(record), [record.author]);
};

const withhold: Tactic['begin'] = ({ random, halves, show }) => {
  return (record) => {
    const delayMs = random.integer(WITHHELD_MS_MAX);
    show(echoOf(record), halves()[0]!.slice(0, 1), { delayMs });
  };
};

const split: Tactic['begin'] = (means) => {
  const { random, next, halves, show } = means;
  const decisions = new Map<RecordId, Decision>();
  const pushed = new Set<string>();
  /** By number, the values that honest stewards have prevoted for. */
  const values = new Map<number, readonly RecordId[]>();
  return (record) => {
    if (isProposal(record)) return void decisions.set(record.id, record.body.decision);
    const { epoch, number, proposal: id } = record.body;
    const decision = decisions.get(id);
    const key = `${next().number} ${id}`;
    if (decision && !pushed.has(key)) {
      pushed.add(key);
      for (const [index, half] of halves().entries()) push(means, decision, half, index);
    }
    const tag = tagOf(epoch);
    if (tag?.step !== 'prevote') return;
    const known = [...new Set([...(values.get(number) ?? []), id])];
    values.set(number, known);
    // The liar may be the leader of the next round.
    for (const half of halves()) {
      const round = tag.index + random.integer(2);
      show(vote(tagged('prevote', round), number, random.pick(known)), half);
    }
  };
};

const tamper: Tactic['begin'] = (means) => {
  const { random, next, halves, show } = means;
  const context = {
    pool: createPool(),
    random: (count: number) => random.integer(count),
    tags: ['kind'],
  };
  const seen: (Proposal | Vote)[] = [];
  /** A random epoch, usually with the tag of a step of ordering. `mutate` does not know that an epoch holds a tag. */
  const anyEpoch = (): number =>
    random.next() < 0.25 ? next().epoch : tagged(random.pick(STEPS), random.integer(3));
  return (record) => {
    seen.push(record);
    context.pool.add(record.body);
    if (random.next() < 0.5) return;
    const proposals = seen.filter(isProposal);
    const model = random.pick(
      random.pick([[record], seen, proposals.length > 0 ? proposals : seen]),
    );
    const { body, timestamp } = model;
    const changed = random.pick([
      () => body,
      () => mutate(body, context),
      () => mutate(mutate(body, context), context),
      () => ({ ...body, epoch: anyEpoch() }),
      () => ({ ...body, epoch: anyEpoch(), number: next().number }),
    ])();
    const [to = []] = halves();
    show({ kind: model.kind, body: changed } as CouncilDraft, to, {
      timestamp: mutate(timestamp, context),
    });
    if ('decision' in changed && random.next() < 0.5) push(means, changed.decision, to);
  };
};

const filibuster: Tactic['begin'] = (means) => {
  const { next, checkpoint, halves, show } = means;
  let last = 0;
  return () => {
    const decision = next().number > last ? checkpoint() : undefined;
    if (!decision) return;
    last = next().number;
    const all = halves().flat();
    show(proposal({ ...next(), epoch: tagged('by_node'), decision }), all);
    push(means, decision, all);
  };
};

const feign: Tactic['begin'] = ({ next, halves, show }) => {
  return (record) => {
    const draft = vote(
      next().epoch,
      next().number,
      isProposal(record) ? record.id : record.body.proposal,
    );
    show(draft, halves()[0]!, { isUnannounced: true });
  };
};

const downgrade: Tactic['begin'] = ({ random, next, halves, show }) => {
  const how = { isUnannounced: true };
  const voteFor = (id: RecordId, to: readonly Did[]): void =>
    void show(vote(next().epoch, next().number, id), to, how);
  voteFor(NO_DISPUTE, halves().flat());
  return (record) => {
    voteFor(NO_DISPUTE, halves().flat());
    if (!isProposal(record) || random.next() < 0.7) return;
    const [to = []] = halves();
    const id = show(proposal({ ...next(), decision: record.body.decision }), to, how);
    if (id !== undefined) voteFor(id, to);
  };
};

/** Proposes a checkpoint or a copy of an honest proposal, and withdraws it when stewards begin to support it. */
const retract: Tactic['begin'] = ({ random, next, checkpoint, halves, show }) => {
  let state: {
    number: number;
    count: number;
    last?: RecordId | undefined;
    open?: RecordId | undefined;
  } = { number: 0, count: 0 };
  let copied: Decision | undefined;
  const append = (draft: CouncilDraft, to: readonly Did[]): RecordId | undefined =>
    (state.last = show(draft, to, { previous: state.last }));
  return (record) => {
    const { epoch, number } = next();
    if (state.number < number) state = { number, count: 0 };
    if (isProposal(record)) copied = record.body.decision;
    if (state.open) {
      if (isProposal(record) || random.next() < 0.5) return;
      append(vote(tagged('withdrawal', state.count++), number, state.open), halves()[0]!);
      state.open = undefined;
      return;
    }
    const decision = random.next() < 0.3 ? checkpoint() : copied;
    if (!decision || state.count >= RETRACTIONS_MAX) return;
    const motion = tagged('by_person', state.count);
    state.open = append(proposal({ ...next(), epoch: random.pick([epoch, motion]), decision }), []);
    if (state.open) append(vote(motion, number, state.open), halves().flat());
  };
};

const announcement = vote(tagged('announcement'), 1, NO_DISPUTE);

const announce: Tactic['begin'] = ({ show }) => {
  return ({ author }) => void show(announcement, [author], { isUnannounced: true });
};

/** Every tactic, by its name in a plan. */
export const TACTICS: { readonly [name: string]: Tactic } = {
  announce: { summary: 'announces that it supports ordering', share: 0.3, begin: announce },
  flatter: {
    summary: 'sends each steward a vote that agrees with hers',
    share: 0.4,
    begin: flatter,
  },
  withhold: {
    summary: 'votes for everything, but sends the votes late',
    share: 0.4,
    begin: withhold,
  },
  split: {
    summary: 'shows different proposals and ballots to two halves',
    share: 0.6,
    begin: split,
  },
  tamper: {
    summary: 'changes, splices and replays records, and signs them',
    share: 0.5,
    begin: tamper,
  },
  filibuster: { summary: 'proposes a checkpoint for every number', share: 0.15, begin: filibuster },
  feign: { summary: 'votes without announcing ordering', share: 0.07, begin: feign },
  downgrade: {
    summary: 'proposes and votes directly, and supports no other proposal',
    share: 0,
    begin: downgrade,
  },
  retract: { summary: 'proposes and withdraws, again and again', share: 0, begin: retract },
};

export interface LyingStewardOptions extends Pick<Means, 'next' | 'checkpoint'> {
  readonly liar: Liar;
  /** Calls `run` later, unless the liars have stopped by then. */
  readonly after: (delayMs: number, run: () => void) => void;
  readonly signed: (record: SignedRecord) => void;
}

/** Returns a function that begins a tactic of this liar. */
export const createLyingSteward = (
  options: LyingStewardOptions,
): ((tactic: string) => Reaction) => {
  const { liar, next, checkpoint, after, signed } = options;
  const random = liar.random.fork('steward');
  const first = liar.signDraft(announcement, undefined, 0)!;
  /** By their text, the records that it has signed and the nodes that it has shown them to. */
  const made = new Map<string, { readonly record: SignedRecord; readonly shownTo: Set<Did> }>();
  /** By id, a record and all records before it. */
  const chains = new Map<RecordId, readonly SignedRecord[]>();

  const halves: Means['halves'] = () => {
    const peers = random.shuffle(liar.peers());
    const half = Math.ceil(peers.length / 2);
    return [peers.slice(0, half), peers.slice(half)];
  };

  const show: Means['show'] = (draft, to, how = {}) => {
    const { delayMs = 0, timestamp = 0, isUnannounced, previous } = how;
    const text = JSON.stringify([draft, timestamp, isUnannounced, previous]);
    const before = (previous && chains.get(previous)) ?? (isUnannounced ? [] : [first]);
    const record = made.get(text)?.record ?? liar.signDraft(draft, before.at(-1), timestamp);
    if (!record) return undefined;
    const shownTo = made.get(text)?.shownTo ?? new Set<Did>();
    made.set(text, { record, shownTo });
    chains.set(record.id, [...before, record]);
    signed(record);
    const records = [...before, record].map(asJson);
    for (const peer of to.filter((each) => !shownTo.has(each))) {
      shownTo.add(peer);
      after(delayMs, () =>
        liar.say(peer, { type: 'announce', topic: COUNCIL_TOPIC, records, ids: [] }),
      );
    }
    return record.id;
  };

  return (tactic) => TACTICS[tactic]!.begin({ random, next, checkpoint, halves, show });
};

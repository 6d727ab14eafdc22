/**
 * Runs the council (the voting stewards) for `npm run sim stewards N`. Honest people and Byzantine stewards ("liars")
 * act, and two properties are checked.
 *
 *   draw.ts       the random plan of a run
 *   scenarios.ts  changes of the plan: a restore, a reopening, a replaced key and others
 *   people.ts     honest people, who propose and approve
 *   restore.ts    a steward goes back to a backup
 *   direct.ts     a steward votes directly, without ordering
 *   liars.ts      the tactics of Byzantine stewards
 *   audit.ts      the property `safe`
 *   replaced.ts   helpers for replaced keys, which both properties use
 *
 * The property `live` is checked here. After the faults, each decision that a quorum of honest stewards has approved
 * must be certified, or reported as passed over for a good reason. A fresh decision must be certified too. Meanwhile
 * the liars go on, and stewards who take turns still are never online together. The node of a replaced key must learn
 * of its replacement.
 */
import {
  COUNCIL_TOPIC,
  type CouncilView,
  type Decision,
  type Replaced,
} from '#contracts/certificates.ts';
import type { Content } from '#contracts/content.ts';
import type { Cancel } from '#contracts/host.ts';
import type { NodeEvent } from '#contracts/node.ts';
import { tagOf } from '#contracts/ordering.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Proposal, Vote } from '#reference/layers/council/chain.ts';
import { NO_DISPUTE } from '#reference/layers/council/notices.ts';
import type { Liar } from '../adversary/liar.ts';
import type { Violation } from '../checkers.ts';
import { TOPIC, type Cluster, type NodePlace } from '../cluster.ts';
import type { Members } from '../members.ts';
import type { CouncilAction, Matter } from '../nemesis/plan.ts';
import { createAudit } from './audit.ts';
import type { PlanOfCouncil } from './draw.ts';
import { createLyingSteward, type Reaction } from './liars.ts';
import { createPeople, type Approved, type Business } from './people.ts';
import { electsOldKey, replacedIn } from './replaced.ts';
import { backUpAndRestore, type RestoreOptions } from './restore.ts';

/** How often each person checks whether there is a command to give. */
const LOOK_MS = 250;
/** After the faults, the council must decide within this time. Time-outs that have grown take a part of it. */
const DEADLINE_MS = 600_000;
/** If the stewards take turns online, the deadline grows by this many sessions for each steward. */
const DEADLINE_SESSIONS = 100;
/**
 * The number of microtasks to wait for. It exceeds the longest chain of promises between two signatures of a steward.
 */
const MICROTASKS = 16;

/** What the council did in one run. */
export interface CouncilReport {
  readonly liars: number;
  readonly certificates: number;
  /** Decisions that a quorum of honest stewards approved, and that an earlier certificate made invalid. */
  readonly passedOver: number;
  /** How many certificate numbers needed a round above 0. */
  readonly contested: number;
  /** The highest round in which an honest steward prevoted. */
  readonly roundMax: number;
  /** Numbers for which an honest steward had to sign a second binding proposal. */
  readonly proposedTwice: number;
  /** How many records of liars the member who relays (the last node) holds in the end. */
  readonly lies: number;
  /** Backups that were restored. */
  readonly restored: number;
  /** Numbers that all stewards agreed to reopen. */
  readonly reopened: number;
  /** Certified replacements of a key. */
  readonly replaced: number;
  /** Proposals that honest stewards withdrew. */
  readonly withdrawn: number;
  /** Every run checks liveness. */
  readonly isLivenessOwed: true;
}

export interface CouncilRunOptions {
  readonly plan: PlanOfCouncil;
  readonly cluster: Cluster;
  readonly members: Members;
  readonly liars: readonly Liar[];
  /** The nodes that start as an earlier version. An upgrade removes a node from this set. */
  readonly earlier: Set<number>;
  readonly restored: (place: NodePlace) => void;
  readonly content: Content;
  /** Calls `run` later, between two steps of the simulation. */
  readonly later: (delayMs: number, run: () => void | Promise<void>) => void;
  readonly broken: (violation: Violation) => void;
}

export interface CouncilRun {
  /** Call it when the founders have started. */
  begin(): void;
  started(place: NodePlace): void;
  happened(place: NodePlace, event: NodeEvent): void;
  /** Whether the key of a place is replaced, or is a new key that no replacement has admitted. */
  isRefused(place: NodePlace): boolean;
  /** Performs an action of the plan. If the action lasts, returns the function that ends it. */
  inject(action: CouncilAction): Cancel | undefined;
  /**
   * Call it when the faults have ended. It lets time pass with `wait` until the council has decided, or `wait` returns
   * false. Then people and liars stop, and all stewards are online.
   */
  settle(wait: (forMs: number) => Promise<boolean>): Promise<void>;
  /** Call it when all nodes hold the same records. */
  checkFinally(): void;
  report(): CouncilReport;
}

/** The scheduler runs no promises, but a steward's node goes from one signature to the next by promises. */
const runPromises = async (): Promise<void> => {
  for (let count = 0; count < MICROTASKS; count++) await Promise.resolve();
};

/** Whether a certificate can make a decision invalid. */
const invalidates = (content: Content, certified: Decision, decision: Decision): boolean => {
  if (electsOldKey(decision, replacedIn(content, certified))) return true;
  if (decision.kind === 'checkpoint') return certified.kind !== 'grant';
  if (decision.kind !== 'ruling' || certified.kind !== 'ruling') return false;
  return decision.dispute === certified.dispute && decision.dispute !== NO_DISPUTE;
};

export const createCouncilRun = (options: CouncilRunOptions): CouncilRun => {
  const { plan, cluster, members, earlier, content, later, broken } = options;
  const { honest, liars, sessionMs, hasNewKey } = plan.council;
  const { scheduler } = cluster;
  let haveFaultsEnded = false;
  let isOver = false;
  let passedOver = 0;
  let restores = 0;

  const unsafe = ({ name }: NodePlace, detail: string): void =>
    broken({ law: 'safe', node: name, detail });
  const audit = createAudit({ cluster, content, report: unsafe });
  const people = createPeople({ cluster, content, audit, earlier });

  const replacements = (): readonly Replaced[] =>
    audit.chain.flatMap(({ decision }) => replacedIn(content, decision) ?? []);
  const isReplaced = ({ did }: NodePlace): boolean =>
    replacements().some(({ replaces }) => replaces === did);
  const isRefused: CouncilRun['isRefused'] = (place) =>
    hasNewKey && place === cluster.honest.at(-1)
      ? replacements().every(({ account }) => account !== place.did)
      : isReplaced(place);
  /** The place whose node shows the council's progress: the member who relays, unless that key gets no records. */
  const observer = (): NodePlace => members.served().at(-1)!;

  const cutOff = (nodes: readonly number[]): Cancel => {
    const side = nodes.map((node) => cluster.honest[node]!.address);
    const others = cluster.honest
      .map(({ address }) => address)
      .filter((each) => !side.includes(each));
    return cluster.network.partition(side, others);
  };

  // --- Liars and ambushes -----------------------------------------------------------------------

  const reactions = new Set<Reaction>();
  const after = (delayMs: number, run: () => void): void =>
    void scheduler.after(delayMs, () => isOver || run());
  const lyingStewards = options.liars.slice(0, liars).map((liar) =>
    createLyingSteward({
      liar,
      after,
      signed: (record) => audit.add(record),
      next: () => ({
        epoch: audit.offices.length - 1,
        number: audit.chain.length + 1,
        certificate: audit.chain.at(-1)?.id ?? null,
      }),
      checkpoint() {
        const fresh = observer().node?.council.checkpoint([]);
        return fresh?.ok
          ? fresh.value
          : audit.chain.findLast(({ decision }) => decision.kind === 'checkpoint')?.decision;
      },
    }),
  );

  /**
   * The pending ambushes. Each will cut off the next steward who signs a ballot of its step. The end of the faults ends
   * them, and their partitions too.
   */
  let ambushes: readonly Extract<CouncilAction, { do: 'ambush' }>[] = [];

  const springAmbush = ({ author, body }: Proposal | Vote): void => {
    const ambush = ambushes.find(({ step }) => step === tagOf(body.epoch)?.step);
    if (!ambush) return;
    ambushes = ambushes.filter((each) => each !== ambush);
    later(ambush.forMs, cutOff([cluster.honest.findIndex(({ did }) => did === author)]));
  };

  /** Liars and ambushes react when a record of an honest steward is new. */
  const note = (record: SignedRecord): void => {
    if (!audit.add(record) || cluster.liars.some(({ did }) => did === record.author)) return;
    springAmbush(record as Proposal | Vote);
    after(0, () => reactions.forEach((react) => react(record as Proposal | Vote)));
    later(0, runPromises);
  };

  // --- Honest stewards --------------------------------------------------------------------------

  const look = async (): Promise<void> => {
    if (!isOver) people.act();
    await runPromises();
    later(LOOK_MS, look);
  };

  /** One `Business` for each matter to decide, by its JSON. So actions with equal matters mean the same decision. */
  const businesses = new Map<string, Business>();
  const businessOf = (matter: Matter): Business => {
    const key = JSON.stringify(matter);
    return businesses.get(key) ?? businesses.set(key, { matter }).get(key)!;
  };

  const upgrade = async (node: number): Promise<void> => {
    if (!earlier.delete(node) || !cluster.honest[node]!.node) return;
    cluster.crash(node);
    await cluster.start(node);
  };

  const restoring: RestoreOptions = {
    cluster,
    offices: audit.offices,
    cutOff,
    later: (delayMs, run) => later(delayMs, () => (haveFaultsEnded ? undefined : run())),
    restored(place) {
      restores += 1;
      options.restored(place);
    },
  };

  const propose = ({
    matter,
    by,
    approvers,
    afterMs,
  }: Extract<CouncilAction, { do: 'propose' }>): void => {
    const business = businessOf(matter);
    for (const node of by) people.wish(node, business, 'proposer');
    later(afterMs, () => approvers.forEach((node) => people.wish(node, business, 'approver')));
  };

  const foundingStewards = (): readonly NodePlace[] =>
    members.current().filter(({ index }) => index < honest);

  /** One steward after the other is online for one session. */
  const changeSession = async (turn: number, forMs: number): Promise<void> => {
    if (isOver) return;
    const stewards = foundingStewards();
    for (const { index } of stewards) if (members.isPresent(index)) members.leave(index, false);
    const { index } = stewards[turn % stewards.length]!;
    members.comeBack(index);
    later(forMs, () => changeSession(turn + 1, forMs));
    await cluster.start(index);
  };

  // --- Liveness ---------------------------------------------------------------------------------

  const isCertified = (view: CouncilView, decision: Decision): boolean =>
    audit.chain
      .slice(0, view.accepted)
      .some((each) => audit.keyOf(each.decision) === audit.keyOf(decision));

  /**
   * Whether `live` requires a certificate for this decision. All nodes approve a checkpoint by themselves, unless it
   * decides a fork.
   */
  const isOwed = ({ decision, epoch, stewards }: Approved): boolean => {
    if (audit.isWithdrawn(decision, epoch)) return false;
    const office = audit.offices[epoch]!;
    // A replaced steward goes on voting only if the others are no quorum.
    const voters = office.stewards.length > office.quorum ? members.served() : members.current();
    const count = voters.filter(({ did }) => stewards.has(did)).length;
    return decision.kind === 'checkpoint'
      ? count > 0 && observer().node!.conflicts(TOPIC).length === 0
      : count >= office.quorum;
  };

  const isPassedOver = (view: CouncilView, { decision, epoch }: Approved): boolean =>
    view.dropped.some(
      ({ record }) => audit.keyOf(record.body.decision) === audit.keyOf(decision),
    ) &&
    (epoch < view.office.epoch ||
      audit.chain.some((each) => invalidates(content, each.decision, decision)));

  /** Describes what is still missing for `live` on the observer's node. Undefined if nothing is missing. */
  const awaited = (fresh: Business): string | undefined => {
    const { node } = observer();
    if (!node || people.isBusy()) return 'a node does not answer';
    const view = node.council.view();
    const left = people
      .approved()
      .filter((each) => isOwed(each) && !isCertified(view, each.decision));
    const open = left.find((each) => !isPassedOver(view, each));
    passedOver = left.length;
    if (open) return `an approved ${open.decision.kind} is neither certified nor passed over`;
    const isFreshCertified = fresh.decision !== undefined && isCertified(view, fresh.decision);
    if (!isFreshCertified) return 'a fresh grant is not certified';
    const isReplacing = node.council.replacements().some(({ step }) => step !== 'done');
    if (isReplacing) return 'the replacement of a key is not complete';
    const unaware = members
      .current()
      .find((place) => isReplaced(place) && place.node?.membership(place.did) !== 'replaced');
    if (unaware) return `${unaware.name} does not know that its key is replaced`;
    return node.council.promised().length > 0 ? 'a new member has no credit' : undefined;
  };

  const decideAll: CouncilRun['settle'] = async (wait) => {
    const fresh: Business = { matter: { kind: 'grant', serial: 0 } };
    for (const { index } of cluster.honest) people.wish(index, fresh, 'proposer');
    const deadlineMs = DEADLINE_MS + DEADLINE_SESSIONS * honest * (sessionMs ?? 0);
    const beganMs = scheduler.now();
    for (let reason = awaited(fresh); reason !== undefined; reason = awaited(fresh)) {
      if (scheduler.now() - beganMs >= deadlineMs) {
        const detail = `${reason} ${Math.round(deadlineMs / 1_000)} s after the faults, at number ${audit.chain.length + 1}`;
        return broken({ law: 'live', node: observer().name, detail });
      }
      if (!(await wait(1_000))) return;
    }
  };

  return {
    begin() {
      later(0, look);
      if (sessionMs !== undefined) later(0, () => changeSession(0, sessionMs));
    },
    started(place) {
      // A crash can leave a record on the disk that was never reported.
      const heads = place.node!.knowledge(COUNCIL_TOPIC).heads();
      if (heads.every((id) => audit.has(id))) return;
      for (const line of place.exported(COUNCIL_TOPIC)) note(JSON.parse(line) as SignedRecord);
    },
    happened(place, event) {
      if (event.event === 'heard' && event.record.topic === COUNCIL_TOPIC) note(event.record);
      if (event.event === 'equivocated') audit.checkEvidence(place, event.evidence);
      // The audit must first get the other records of this step.
      if (event.event === 'certified')
        later(0, () => audit.checkCertificate(place, event.certified));
    },
    isRefused,
    inject(action) {
      if (action.do === 'betray') {
        const reaction = lyingStewards[action.liar]!(action.tactic);
        reactions.add(reaction);
        return () => void reactions.delete(reaction);
      }
      if (action.do === 'ambush') ambushes = [...ambushes, action];
      else if (action.do === 'dispute') people.dispute(action.node);
      else if (action.do === 'withdraw') people.withdraw(action.node, businessOf(action.matter));
      else if (action.do === 'upgrade') later(0, () => upgrade(action.node));
      else if (action.do === 'reopen') action.nodes.forEach((node) => people.reopen(node));
      else if (action.do === 'restore') backUpAndRestore(restoring, action);
      else propose(action);
      return undefined;
    },
    async settle(wait) {
      haveFaultsEnded = true;
      ambushes = [];
      for (const node of plan.council.earlier ?? []) {
        await upgrade(node);
        people.reopen(node);
      }
      // Each steward gets a session in which to propose what the plan has asked for.
      if (sessionMs !== undefined) await wait((honest + 1) * sessionMs);
      people.stopProposing();
      await decideAll(wait);
      isOver = true;
      for (const { index } of foundingStewards()) {
        if (!members.isPresent(index)) members.comeBack(index);
      }
    },
    checkFinally() {
      for (const place of members.served()) audit.checkNode(place);
    },
    report() {
      const rounds = [...audit.rounds.values()];
      const knowledge = observer().node?.knowledge(COUNCIL_TOPIC);
      return {
        liars,
        certificates: audit.chain.length,
        passedOver,
        contested: rounds.filter((round) => round > 0).length,
        roundMax: Math.max(0, ...rounds),
        proposedTwice: audit.proposedTwice.size,
        lies: cluster.liars.flatMap(({ did }) => knowledge?.run(did, 1, Infinity) ?? []).length,
        restored: restores,
        reopened: audit.reopened.size,
        replaced: replacements().length,
        withdrawn: audit.withdrawn.size,
        isLivenessOwed: true,
      };
    },
  };
};

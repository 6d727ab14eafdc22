/** What a rule is: one statement of the stub, held against one input of ben's gossip. */
import type { WorldRun } from '#labs/harness/gossip-world/run.ts';
import type { Send, Shortfall } from '../scenes/scene.ts';
import type { Model, Turn } from './model.ts';

/** What a rule looks at. */
export interface Moment {
  readonly run: WorldRun;
  readonly turn: Turn;
  readonly earlier: readonly Turn[];
  readonly before: Model;
  readonly now: Model;
  /** Whether ben sends no such message in time. False if a peer leaves or he stops before that. */
  neverSends(isMeant: (send: Send) => boolean, withinMs?: number): boolean;
}

export type Rule = (moment: Moment) => Required<Omit<Shortfall, 'eventCount'>> | undefined;

/** The limits of the lab page: for a push, and for all that brings two nodes together. */
export const PUSH_MS = 2_000;
export const SOON_MS = 30_000;

export const ofType = (sent: readonly Send[], type: string): readonly Send[] =>
  sent.filter(({ said }) => said.type === type);

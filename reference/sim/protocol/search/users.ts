/**
 * Chooses the requests in the search of `explore`, as users make them: each run prefers some nodes and some kinds of
 * request, and has streaks of one kind. A streak of reads sees a stale value that a write in between would hide.
 */
import { pickFrom, type Chance } from '../chance.ts';
import type { Member } from '../member.ts';
import type { Draw } from '#contracts/protocol.ts';
import { operationJson } from '../world.ts';

const TRIES_MAX = 8;

export interface Request {
  readonly member: Member;
  readonly json: string;
}

/** Requests that differ only in their numbers are of one kind. */
const kindOf = (json: string): string => json.replaceAll(/\d+/g, '');

export class Users {
  private readonly chance: Chance;
  private readonly draw: Draw;
  private readonly tastes = new Map<Member | string, number>();
  private streak: { left: number; kind?: string } = { left: 0 };
  private count = 0;

  constructor(chance: Chance) {
    this.chance = chance;
    this.draw = {
      next: chance,
      pick: (list) => pickFrom(chance, list),
      unique: () => ++this.count,
    };
  }

  /** A request to one of these nodes. */
  next(members: readonly Member[]): Request {
    if (this.streak.left <= 0 && this.chance() < 0.15) this.streak = { left: 4 };
    const isStreak = this.streak.left-- > 0;
    const request = this.choose(members, isStreak ? this.streak.kind : undefined);
    if (isStreak) this.streak.kind = kindOf(request.json);
    return request;
  }

  /** A user whose node has crashed tries something similar. Then a new streak begins. */
  retry(member: Member, operation: unknown): Request {
    this.streak = { left: 5 };
    return this.choose([member], kindOf(JSON.stringify(operation)));
  }

  private choose(members: readonly Member[], kind: string | undefined): Request {
    const { chance, count } = this;
    for (let tries = 0; ; tries++) {
      // A request that is not taken uses up no unique number.
      this.count = count;
      const member = pickFrom(chance, members);
      const json = operationJson(member.role.request!(this.draw, member.name), member.name);
      const isLiked =
        kind === undefined
          ? chance() < this.tasteFor(member) * this.tasteFor(kindOf(json))
          : kind === kindOf(json);
      if (isLiked || tries === TRIES_MAX) return { member, json };
    }
  }

  private tasteFor(thing: Member | string): number {
    return this.tastes.getOrInsertComputed(thing, () => pickFrom(this.chance, [0.15, 1, 1]));
  }
}

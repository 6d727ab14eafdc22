/** Judges a scene in which ben is alone: every rule, at every input of his gossip. */
import type { Expectation } from '../scenes/scene.ts';
import { entryRules } from './entry-rules.ts';
import { after, AT_START, turnsOf } from './model.ts';
import { pullRules } from './pull-rules.ts';
import { SOON_MS, type Moment } from './rule.ts';

const RULES = [...entryRules, ...pullRules];

/** ben keeps every rule at every input. `hasRoom` is false if `waitingMax` is small. */
export const keepsTheRules =
  (hasRoom: boolean): Expectation =>
  (run) => {
    const turns = turnsOf(run);
    let before = AT_START;
    for (const [index, turn] of turns.entries()) {
      const neverSends: Moment['neverSends'] = (isMeant, withinMs = SOON_MS) => {
        const soon = turns.slice(index).filter(({ atMs }) => atMs <= turn.atMs + withinMs);
        const isOvertaken = soon.some(({ from }) => /leaves$|^stop/.test(from));
        return !isOvertaken && !soon.some(({ sent }) => sent.some(isMeant));
      };
      const now = after(run, before, turn, hasRoom);
      const moment = { run, turn, earlier: turns.slice(0, index), before, now, neverSends };
      for (const rule of RULES) {
        const shortfall = rule(moment);
        if (shortfall) return { ...shortfall, eventCount: turn.eventCount };
      }
      before = now;
    }
    return undefined;
  };

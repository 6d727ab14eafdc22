/** Who lacks what: one clock beside another. */
import { todo } from '#checkpoint';
import type { Did } from '#contracts/identifiers.ts';
import type { SequenceRange } from '#contracts/messages.ts';

/** How many entries of each author are held. An absent counter means 0. */
export type Clock = ReadonlyMap<Did, number>;

/** 90.1 What a node that holds `held` lacks of what is claimed: `from` and `to` are both lacking. */
export const lacking: (held: Clock, claimed: Clock) => readonly SequenceRange[] = () =>
  todo('90.1');

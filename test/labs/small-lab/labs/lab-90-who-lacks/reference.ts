/** The reference behind the learner's interface. */
import type { Did } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import { lacking as lackingIn } from '#reference/layers/reconciliation/clocks.ts';

type Clock = ReadonlyMap<Did, number>;

export const lacking = (held: Clock, claimed: Clock): readonly SequenceRange[] =>
  lackingIn({ clock: () => held } as Knowledge, { clock: Object.fromEntries(claimed) } as Summary);

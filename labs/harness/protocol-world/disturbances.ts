/** Finds the faults that have happened in a run, whichever steps have caused them. */
import type { ProtocolFault } from '#contracts/protocol.ts';
import type { World } from '#reference/sim/protocol/world.ts';
import { messageIn } from './lines.ts';

/** What has disturbed a run. */
export interface Disturbances {
  readonly faults: readonly ProtocolFault[];
  /** Whether a waiting node has received a reply to one of its earlier requests. That is as misleading as a copy. */
  readonly hasOldReply: boolean;
}

/** Reads the events of a run. A message to a node that is down is lost by the crash, and counts as no other fault. */
export const disturbancesIn = ({ nodes: { events } }: World): Disturbances => {
  const faults = new Set<ProtocolFault>();
  const down = new Set<string>();
  const waitsSince = new Map<string, number>();
  let hasOldReply = false;
  for (const [at, { node, what }] of events.entries()) {
    if (what.on === 'stop' || what.on === 'crash') {
      faults.add('crash');
      down.add(node);
    } else if (what.on === 'restart') down.delete(node);
    else if (what.on === 'lose' && !down.has(node)) faults.add('lose');
    else if (what.on === 'copy') faults.add('duplicate');
    else if (what.on === 'request') waitsSince.set(node, at);
    else if (what.on === 'answer') waitsSince.delete(node);
    else if (what.on === 'receive' && waitsSince.has(node)) {
      const question = messageIn(events[what.message.turnAt]!.what);
      hasOldReply ||= question?.from === node && question.sentAt < waitsSince.get(node)!;
    }
  }
  return { faults: [...faults], hasOldReply };
};

/**
 * The periodic work of gossip in a topic with a retention window (window.ts): stops waiting for missing records that no
 * peer has sent in time, and removes old records.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { Inbound } from '../inbound.ts';
import type { GossipState } from '../state.ts';

export const NEXT_WINDOW_TICK: Effect = { effect: 'schedule', timer: 'window', delayMs: 5_000 };

export const onWindowTick = (
  now: number,
  topic: Topic,
  { window, waiting, wantList }: GossipState,
  inbound: Inbound,
): Effect[] => {
  const passed = window?.passOverdue(now, waiting.missing()) ?? [];
  for (const id of passed) wantList.remove(id);
  return [
    ...passed.map((id): Effect => ({
      effect: 'log',
      event: 'gap_passed',
      detail: `${id} in ${topic}`,
    })),
    ...inbound.takeWaitingFor(passed).effects,
    ...(window?.review(now) ?? []),
    ...inbound.trimWindow(),
    NEXT_WINDOW_TICK,
  ];
};

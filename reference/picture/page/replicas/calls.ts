/** The history of the clients in a recording. Pure. */
import type { Recording } from '../../recording.ts';

/** One operation. Invocations and responses are numbered in their order, because much happens in one millisecond. */
export interface Call {
  /** `ann: pay ben 5` */
  readonly text: string;
  /** The place of its invocation among the events. */
  readonly event: number;
  readonly from: number;
  response?: { readonly text: string; readonly to: number; readonly isWrong: boolean };
}

/** In the order of their invocations. The history ends with a response that no order explains, if there is one. */
export const callsOf = ({ events, finding }: Recording): readonly Call[] => {
  const calls: Call[] = [];
  /** By the place of the invocation, and the latest of each client also by its name. */
  const open = new Map<string | number, Call>();
  let rank = 0;
  for (const [place, event] of events.entries()) {
    if (event.on === 'invoke') {
      const call = { text: `${event.node}: ${event.text}`, event: place, from: rank++ };
      calls.push(call);
      open.set(event.node, call).set(place, call);
    } else if (event.on === 'return') {
      const isWrong = place === finding?.about?.event;
      open.get(event.invokedAt ?? event.node)!.response = { text: event.text, to: rank++, isWrong };
      if (isWrong) break;
    }
  }
  return calls;
};

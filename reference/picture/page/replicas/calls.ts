/**
 * A pure function that extracts the clients' history from a recording: their operations, with invocations and
 * responses.
 */
import type { Recording } from '../../recording.ts';

/** One operation. Invocations and responses are numbered in their order, because much happens in one millisecond. */
export interface Call {
  /** The client and its operation, such as `ann: pay ben 5`. */
  readonly text: string;
  /** The index of its invocation among the events. */
  readonly event: number;
  readonly from: number;
  response?: { readonly text: string; readonly to: number; readonly isWrong: boolean };
}

/**
 * The operations in the order of their invocations. If there is a response that no order explains, the history ends
 * with it.
 */
export const callsOf = ({ events, finding }: Recording): readonly Call[] => {
  const calls: Call[] = [];
  /**
   * The calls by the index of their invocation. The latest call of each client is also stored under the client's name.
   */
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

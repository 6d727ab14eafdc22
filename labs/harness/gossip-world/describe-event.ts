/** Describes the events of a simulated run of lab 07 (gossip sync) as the lines of a trace. */
import type { TraceLine } from '#checkpoint';
import { printText } from '../world/timeline.ts';
import { clockText, listText } from '#reference/picture/words.ts';
import type { Event, Said } from './run.ts';

export { clockText, listText };

const messageText = (node: string, to: string, said: Said): string => {
  const { entries, ids } = said;
  switch (said.type) {
    case 'announce':
      return `${node} announces ${listText([...entries, ...ids])} to ${to}`;
    case 'request':
      return `${node} asks ${to} for ${listText(ids)} by id`;
    case 'response':
      return entries.length > 0
        ? `${node} sends ${to} ${listText(entries)} by id`
        : `${node} answers ${to} that it lacks ${listText(ids)}`;
    case 'digest':
      return `${node} sends ${to} the digest ${clockText(said.clock ?? {})}`;
    case 'pull-request':
      return `${node} asks ${to} for ${(said.ranges ?? []).join(', ') || (said.otherwise ?? 'nothing')}`;
    default: {
      const isCut = said.truncated ? ', and there is more' : '';
      const rest = said.done === false ? ', and another piece follows' : isCut;
      return `${node} sends ${to} ${listText(entries)}${rest}`;
    }
  }
};

/** An event in words; undefined for what another line shows already. */
export const eventText = (event: Event): string | undefined => {
  switch (event.on) {
    case 'step':
      return event.step.startsWith('write') ? undefined : `(${event.step})`;
    case 'write':
      return `${event.node} writes ${event.entry}`;
    case 'store':
      return undefined;
    case 'deliver':
      return `${event.node} delivers ${event.entry}`;
    case 'forget':
      return `${event.node} gives up ${event.entry}`;
    case 'say':
      return `${messageText(event.node, event.to, event.said)}${event.fate === 'arrives' ? '' : `: ${event.fate}`}`;
    case 'card':
    case 'hear':
    case 'miss':
    case 'note':
    case 'timer':
      return undefined;
    case 'malformed':
      return `${event.node} sends a malformed message`;
    case 'unusable':
      return `the code of ${event.node} returns an invalid result`;
    case 'print':
      return printText(event);
    case 'state': {
      const { clock, waiting, balances, aside = [] } = event.state;
      const waits = waiting > 0 ? `, ${waiting} waiting` : '';
      const counts = balances ? `, balances ${clockText(balances)}` : '';
      const apart = aside.length > 0 ? `, does not count ${listText(aside)}` : '';
      return `${event.node} has the vector ${clockText(clock)}${waits}${counts}${apart}`;
    }
  }
};

/** The text for events that appear in a trace only if they are marked as bad. */
const badText = (event: Event): string | undefined => {
  if (event.on === 'store') return `${event.node} stores ${event.entry}`;
  return event.on === 'hear' ? `${event.node} does not report it as missing` : undefined;
};

/** The trace of a run: every event that has words. */
export const linesOf = (
  events: readonly Event[],
  isBad: (event: Event) => boolean = () => false,
): TraceLine[] =>
  events.flatMap((event) => {
    const text = (isBad(event) ? badText(event) : undefined) ?? eventText(event);
    return text === undefined
      ? []
      : [
          {
            atMs: event.atMs,
            text,
            ...(isBad(event) && { bad: true }),
            ...(event.on === 'print' && { printed: true }),
          },
        ];
  });

/** Presents the events of a node to clients that watch it: as objects for programs, and as lines of text for people. */
import type { Json } from '#contracts/identifiers.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { counted } from '#reference/terminal/text.ts';
import { disputeLine, disputeTold } from './disputes/told.ts';
import {
  foreignLine,
  foreignView,
  noLinkLine,
  reasonText,
  searchLine,
} from './network/link-reports.ts';
import { decisionLine, decisionView } from './quarantine/views.ts';
import { clockView } from './shared/clock-view.ts';
import { nameOf } from './shared/people.ts';
import { brief, clockText } from './shared/phrases.ts';
import { invitedLine } from './topics/invited-line.ts';

/** An event as an object: its name, and then the facts. */
const view = <Name extends string, Facts extends { readonly [name: string]: Json }>(
  event: Name,
  facts: Facts,
) => ({ event, ...facts });

/** An event with names in place of keys. */
export const eventView = (node: Node, event: NodeEvent) => {
  const { genesis } = node.network;
  switch (event.event) {
    case 'connected':
      return view('connected', { peer: nameOf(event.peer, genesis) });
    case 'disconnected':
      return view('disconnected', { peer: nameOf(event.peer, genesis) });
    case 'delivered': {
      const { id, topic, author, sequence } = event.record;
      const { status } = event.verdict;
      const dispute = disputeTold(node, event);
      return view('delivered', {
        id,
        topic,
        author: nameOf(author, genesis),
        sequence,
        status,
        ...(dispute && { dispute }),
      });
    }
    case 'heard': {
      const { id, topic, author, sequence } = event.record;
      const name = node.topicName(topic);
      return view('heard', { id, topic: name, author: nameOf(author, genesis), sequence });
    }
    case 'invited': {
      const { name, opener } = event.invitation;
      return view('invited', { topic: name, opener: nameOf(opener, genesis) });
    }
    case 'merged':
      return view('merged', decisionView(node, event.decision));
    case 'certified': {
      const { id, number, decision } = event.certified;
      return view('certified', { id, number, kind: decision.kind });
    }
    case 'equivocated': {
      const { steward, epoch, number, records } = event.evidence;
      const ids = records.map(({ id }) => id);
      return view('equivocated', { steward: nameOf(steward, genesis), epoch, number, ids });
    }
    case 'signing':
      return view('signing', { status: event.status ?? null, reason: event.reason });
    case 'searching': {
      const { places, reason = null } = event.search;
      return view('searching', { places, reason });
    }
    case 'foreign':
      return view('foreign', foreignView(event.foreigner, genesis));
    case 'unanswered':
      return view('unanswered', { address: event.address, reason: reasonText(event.reason) });
    case 'clock':
      return view('clock', clockView(node, event.clock));
    case 'failed':
      return view('failed', { reason: event.reason });
  }
};

/**
 * An event as a watcher receives it. `missed` and `overflow` report that events are missing, because the watcher
 * connected too late or reads too slowly.
 */
export type EventView =
  | ReturnType<typeof eventView>
  | { readonly event: 'missed' }
  | { readonly event: 'overflow'; readonly lost: number };

/** An event as a sentence. Returns undefined for an event that this program does not know. */
export const eventLine = (event: EventView): string | undefined => {
  switch (event.event) {
    case 'connected':
      return `linked with ${event.peer}`;
    case 'disconnected':
      return `lost the link with ${event.peer}`;
    case 'delivered': {
      if (event.dispute) return disputeLine(event.author, event.dispute);
      const added = `${event.author} added record ${brief(event.id)} to ${event.topic}`;
      return event.status === 'accepted'
        ? added
        : `${added}, but it does not count: ${event.status.replaceAll('_', ' ')}`;
    }
    case 'heard':
      return `${event.author} published a message in ${event.topic}`;
    case 'invited':
      return invitedLine(event);
    case 'merged':
      return decisionLine(event);
    case 'certified':
      return `the stewards made a decision (certificate ${event.number})`;
    case 'equivocated':
      return `${event.steward} signed two different records for certificate ${event.number}`;
    case 'signing':
      return event.status === null
        ? event.reason
        : `this node signs nothing for now: ${event.reason}`;
    case 'searching':
      return searchLine(event);
    case 'foreign':
      return foreignLine(event);
    case 'unanswered':
      return `${noLinkLine(event.address, event.reason)}; still trying`;
    case 'clock':
      return clockText(event);
    case 'failed':
      return `stopping: ${event.reason}`;
    case 'missed':
      return 'earlier events are missing here';
    case 'overflow':
      return `${counted(event.lost, 'event is', 'events are')} missing here`;
    default:
      return undefined;
  }
};

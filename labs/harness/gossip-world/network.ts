/** Adapts the simulated network to gossip messages: validates them, and splits long answers to pulls. */
import type { TopicMessage } from '#contracts/messages.ts';
import { createNetwork as createAny, type InFlight, type Network } from '../world/network.ts';
import type { Timeline } from '../world/timeline.ts';
import { describeMessage, piecesOf } from './describe-message.ts';
import { whyMalformed } from './malformed.ts';
import type { Registry } from './registry.ts';
import type { Said, WorldHappening } from './run.ts';

export type InFlightMessage = InFlight<TopicMessage>;

export interface WorldNetwork extends Network<TopicMessage, Said> {
  /** Sends a message. A malformed message is not sent, and is recorded as an event. */
  send(from: string, to: string, message: TopicMessage): void;
  /** Records a message that the caller delivers itself. Its entries may be forged. */
  inject(from: string, to: string, message: TopicMessage): InFlightMessage;
}

/** Creates the network. An answer to a pull with more than `pieceMax` entries is sent in pieces. */
export const createNetwork = (
  timeline: Timeline<WorldHappening>,
  { entryOf, recordOf }: Registry,
  pieceMax: number,
): WorldNetwork => {
  const network = createAny<TopicMessage, Said>(timeline);
  return {
    ...network,
    send(from, to, message) {
      const malformed = whyMalformed(message);
      if (malformed) {
        timeline.note({ on: 'malformed', node: from, ...malformed });
        return;
      }
      for (const piece of piecesOf(message, pieceMax)) {
        network.send(from, to, piece, describeMessage(piece, entryOf));
      }
    },
    inject: (from, to, message) =>
      network.inject(from, to, message, describeMessage(message, entryOf, recordOf)),
  };
};

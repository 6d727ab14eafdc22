/** Given in lab 00 (rumor): the types of a node that spreads a rumor. */
import type { ProtocolNode } from '#contracts/protocol.ts';

/** A rumor. Each correction has a higher version than the text that it replaces. */
export interface Rumor {
  readonly text: string;
  readonly version: number;
}

/** A user's request that a node spread this text. */
export type Spread = { kind: 'spread'; text: string };

/** The code of a node. The checks see only its view, so its messages may have more fields than a rumor. */
export type RumorNode<Message = Rumor> = ProtocolNode<{
  message: Message;
  operation: Spread;
  view: string;
}>;

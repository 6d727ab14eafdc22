/**
 * What an operator types to solve a problem. Some refusals and warnings of the node end with such advice. The node
 * knows no command line, so the program that makes it passes these (`operations/shared/command-lines.ts`).
 */
import type { Topic } from '#contracts/identifiers.ts';

export interface CommandLines {
  /** Lets this data directory go on signing, whatever it lacks. */
  readonly claimHome: string;
  /** The same, with the word that accepts the risk. */
  readonly claimAnyway: string;
  /** Links with another node. It contains a placeholder for the address. */
  readonly dialPeer: string;
  readonly showConflicts: string;
  readonly showCouncil: string;
  readonly showTopics: string;
  /** For a steward: proposes which branch of a fork stands. It contains the placeholder ID. */
  readonly decideFork: string;
  /** For a steward: proposes to replace a key. */
  readonly replaceKey: string;
  followCurrency(currency: string): string;
  openTopic(topic: Topic, scope: 'local' | 'public'): string;
  closeTopic(topic: Topic): string;
}

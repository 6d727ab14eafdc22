/**
 * The type of the commands that the node suggests to an operator at the end of some refusals and warnings. The node
 * does not know the command line, so the program that creates it passes these texts
 * (`operations/shared/command-lines.ts`).
 */
import type { Topic } from '#contracts/identifiers.ts';

export interface CommandLines {
  /** Lets the node continue to sign from this data directory, whatever records it lacks. */
  readonly claimHome: string;
  /** The same command as `claimHome`, with the word `anyway`, which accepts the risk. */
  readonly claimAnyway: string;
  /** Connects to another node. It contains a placeholder for the address. */
  readonly dialPeer: string;
  readonly showConflicts: string;
  readonly showCouncil: string;
  readonly showTopics: string;
  /** Lets a steward propose which branch of a fork counts. It contains the placeholder ID. */
  readonly decideFork: string;
  /** Lets a steward propose to replace a key. */
  readonly replaceKey: string;
  followCurrency(currency: string): string;
  openTopic(topic: Topic, scope: 'local' | 'members' | 'public'): string;
  closeTopic(topic: Topic): string;
}

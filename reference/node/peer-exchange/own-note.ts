/** The own note: a node writes one only if the note that counts has other addresses than it has now. */
import { refused, type Outcome } from '#contracts/outcome.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { Author, Authored } from '../authoring/author.ts';
import type { Publish } from '../authoring/publisher.ts';

/**
 * How often the same addresses are written. A restored node may learn of a later own note after it has written, and
 * needs a second one. Without a limit, two copies of a key would overrule each other for ever.
 */
const WRITES_MAX = 2;

export interface OwnNoteOptions {
  /** The addresses in the own note that counts. */
  readonly published: () => readonly string[];
  /** Whether a linked peer reads the topic. Only a peer can show own notes that this node has lost. */
  readonly hasReader: () => boolean;
  readonly author: Pick<Author, 'write'>;
  readonly publish: Publish;
}

export interface OwnNote {
  /** Sets the addresses to publish. True if they differ from those of the last call. */
  set(addresses: readonly string[]): boolean;
  /** Writes a note if one is due. */
  review(): void;
}

const areSame = (left: readonly string[], right: readonly string[]): boolean =>
  left.length === right.length && left.every((address) => right.includes(address));

export const createOwnNote = (options: OwnNoteOptions): OwnNote => {
  const { published, hasReader, author, publish } = options;
  let wanted: readonly string[] | undefined;
  let writes = 0;
  let isWriting = false;

  const isDue = (): boolean =>
    wanted !== undefined && writes < WRITES_MAX && !areSame(published(), wanted);

  /** The publisher has waited for peers, and they may have brought the right note meanwhile. */
  const sign = (): Outcome<Authored, string> => {
    if (!isDue()) return refused('not_permitted', 'these addresses need no further note');
    const signed = author.write('icn/note/1', ADDRESS_TOPIC, { text: wanted!.join(' ') });
    if (signed.ok) writes += 1;
    return signed;
  };

  return {
    set(addresses) {
      if (wanted && areSame(wanted, addresses)) return false;
      [wanted, writes] = [addresses, 0];
      return true;
    },
    review() {
      if (isWriting || !isDue() || !hasReader()) return;
      isWriting = true;
      // After a refusal the next review tries again. A failed store ends the node, which reports that.
      const done = (): void => void (isWriting = false);
      publish(ADDRESS_TOPIC, sign).then(done, done);
    },
  };
};

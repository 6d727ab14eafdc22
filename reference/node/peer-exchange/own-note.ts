/**
 * Publishes this node's address note, the record from which other members learn its addresses in peer exchange. A new
 * note is written only if the addresses differ from those in the current note.
 */
import { refused, type Outcome } from '#contracts/outcome.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { Author, Authored } from '../authoring/author.ts';
import type { Publish } from '../authoring/publisher.ts';

/**
 * The maximum number of notes in a row with the same addresses. A node that was restored from a backup may write a
 * note, then learn of a later note of its own, and need a second one. Without a limit, two nodes with the same key
 * would overwrite each other's note for ever.
 */
const WRITES_MAX = 2;

export interface OwnNoteOptions {
  /** The addresses in this node's current note. */
  readonly published: () => readonly string[];
  /** Whether a connected peer subscribes to the address topic. Only a peer can return notes that this node has lost. */
  readonly hasReader: () => boolean;
  readonly author: Pick<Author, 'write'>;
  readonly publish: Publish;
}

export interface OwnNote {
  /** Sets the addresses to publish. Returns true if they differ from those of the last call. */
  set(addresses: readonly string[]): boolean;
  /** Writes a note if one is due. The caller must call this regularly, because `set` writes nothing. */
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

  /**
   * Signs the note if it is still due. The publisher has waited for peers, which may have sent the right note
   * meanwhile.
   */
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
      // After a refusal, the next `review` tries again. A failure of the store stops the node, and is reported
      // elsewhere.
      const done = (): void => void (isWriting = false);
      publish(ADDRESS_TOPIC, sign).then(done, done);
    },
  };
};

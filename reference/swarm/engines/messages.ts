/** Computes the size of a swarm message. The engine passes objects, and counts the bytes that a network would carry. */
import type { SwarmDigest, SwarmMessage } from '#contracts/swarm.ts';
import { HASH_BYTES } from '#reference/layers/swarm/blake3.ts';
import { SIGNATURE_BYTES, STATE_BYTES } from '../certificate.ts';

/** The bytes for the type, the length and the epoch. */
const FRAME_BYTES = 4;
const VERSION_BYTES = 4;
/** The bytes for the voter and the signature. The state that votes are for is named only once. */
const VOTE_BYTES = 4 + SIGNATURE_BYTES;

/** The size of a message on a network. A message with a digest without candidates takes 40 bytes. */
export const messageBytes = (message: SwarmMessage): number => {
  switch (message.type) {
    case 'ack':
      return FRAME_BYTES + VERSION_BYTES;
    case 'pull':
    case 'push_pull':
      return FRAME_BYTES + digestBytes(message.digest);
    case 'push': {
      const proposals = message.proposals.reduce(
        (sum, { value }) => sum + STATE_BYTES + value.length,
        0,
      );
      return FRAME_BYTES + proposals + message.votes.length * VOTE_BYTES;
    }
  }
};

const digestBytes = ({ candidates }: SwarmDigest): number =>
  candidates.reduce(
    (sum, { voters }) => sum + HASH_BYTES + voters.length,
    VERSION_BYTES + HASH_BYTES,
  );

/** Follows the third hint of each check word for word. */
import type { Deed, Explain, Trace, Verdict } from '#given/lab-06-signed-record';

// For each record write down: the author, whether the id is the hash of the content as it is at the end, and who
// signed this id.
const verdictOf = (deeds: readonly Deed[]): Verdict => {
  let author = 'ann';
  let isHash = true;
  let signer: string | undefined = 'ann';
  for (const deed of deeds) {
    if (deed === 'names himself as the author') author = 'ben';
    if (deed === 'computes the id again') [isHash, signer] = [true, undefined];
    else if (deed === 'signs the id') signer = 'ben';
    else isHash = false;
  }
  if (!isHash) return 'id_mismatch';
  return signer === author ? 'accepted' : 'signature_invalid';
};

export const trace: Trace = (records) =>
  Object.fromEntries(Object.entries(records).map(([letter, deeds]) => [letter, verdictOf(deeds)]));

// With two connections, cleo says to each of them what the other one has said to her. With a signature of
// yesterday, she must say what ann said yesterday.
export const explain: Explain = (asked) => ({
  'no-binding': {
    toAnn: { did: 'ben', nonce: asked['no-binding'].ben },
    toBen: { did: 'ann', nonce: asked['no-binding'].ann },
  },
  'no-peer-nonce': { toBen: { did: 'ann', nonce: asked['no-peer-nonce'].ann } },
});

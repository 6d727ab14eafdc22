/**
 * The hints of lab 06 (signed record). Each check has three: how to think about the task, the idea, and the steps, but
 * never the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '06.1': [
    'A DID is the key itself. Nothing is hashed, and nothing gets lost.',
    'toBase58 takes a list of bytes. Which 34 bytes must it get?',
    'Put the bytes 0xed and 0x01 in front of the key, give the list to toBase58, and put did:key:z in front of the result.',
  ],
  '06.2': [
    'Which part of the string did you not look at? Everything in it can be wrong: the prefix, the kind of key, the length.',
    'You can compare each part with what it must be. Or you use a function that you have already: it gives the one right DID of a key.',
    'Decode what is behind did:key:z; that can give undefined. Take what is behind the first two bytes. Return it only if it has 32 bytes and didOf gives the whole string for it.',
  ],
  '06.3': [
    'The signature must be valid for two things: the key of this author, and this message.',
    'You have a function that gives the key of a DID. It gives undefined if there is none.',
    'Get the key with keyOf. If there is none, the answer is false. If there is one, ask tools.fits.',
  ],
  '06.4': [
    'fits says yes for both messages. How would an honest signature behave?',
    'An honest signature is valid for one message. One that is valid for a second message is valid for all. You can ask fits about any message, also about one that nobody has signed.',
    'Ask fits once more, with the same key and signature, and refuse if it says yes. The second message must differ from the first, whatever the first is: make it longer.',
  ],
  '06.5': [
    'The id in a record is only what the sender says. How can you find out the right one?',
    'tools.idOf computes an id. The author computed it before the record had an id and a signature.',
    'Copy the record without id and signature: const { id, signature, ...content } = record. If tools.idOf(content) is not the id, return id_mismatch.',
  ],
  '06.6': [
    'Everybody can compute an id. Which part of the record can only the author make?',
    'You have written isSignedBy. Which message did the author sign? The comment above open says it.',
    'Call isSignedBy with the tools, the author of the record, the message icn/v1/record: with the id behind it, and the signature. Return accepted or signature_invalid.',
  ],
  '06.7': [
    'Compare the lines "ann signs" and "ben checks". What is different in them? Is any of it in your message?',
    'ben knows which facts are new for this handshake and belong to him. An old signature is invalid only if the message covers these. And a man in the middle has two connections.',
    'The nonce of the peer is its challenge for this meeting: cover it. The binding tells connections to two nodes apart: cover it too. Any other fact is your choice.',
  ],
  '06.8': [
    'First ask whether the id belongs to the content. Only then ask who has signed it.',
    'Everybody can compute an id. Only ann can sign for ann, and only ben can sign for ben.',
    'For each record write down: the author, whether the id is the hash of the content as it is at the end, and who signed this id.',
  ],
  '06.9': [
    'ann signs one message, and ben verifies another one. cleo wins if the two are equal. Which facts in them come from cleo?',
    'Write down both messages, with DIDs and nonces. Each field that cleo can fill must get the value that stands there in the other message.',
    'With two connections, cleo says to each of them what the other one has said to her. With a signature of yesterday, she must say what ann said yesterday.',
  ],
};

/** The hints for a failure whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'no-kind-of-key': ['toBase58 must get 34 bytes in one list: 0xed, 0x01, and then the key.'],
  'no-base58': ['Use the given toBase58, once, for the two prefix bytes and the key together.'],
  'no-did-key': ['toBase58 does not write the z. Put all of did:key:z in front of its result.'],
  'takes-another-text': [
    'You need no list of all wrong spellings. Which of your functions knows the only right one for a key?',
    'Accept a key only if it has 32 bytes and didOf gives exactly the string that keyOf got, before any trimming or splitting.',
  ],
  'refuses-otherwise': ['Look at each path of keyOf that refuses, and let it return undefined.'],
  'refuses-a-did': [
    'Print the lengths on the way. After the 9 characters of did:key:z, the rest decodes to 34 bytes, and the key is the last 32.',
  ],
  'takes-another-signature': [
    'Return true only if tools.fits has said so for the key of this author, this text and this signature, all unchanged. Every other path returns false.',
  ],
  'remembers-a-signature': [
    'Gossip brings the same signature many times, so a repeat is no attack. Remove what isSignedBy stores between calls.',
  ],
  'fits-every-text': [
    'You cannot list all weak keys. What does such a signature do that an honest one never does, and how could tools.fits show it?',
    'Ask tools.fits about a second message too, such as the text with one more character. If the signature fits both, refuse it.',
  ],
  'refuses-a-signature': [
    'The signature must fit the text as it came. If you also try a second message, make it by appending a character: replacing one can give the same text again.',
  ],
  'believes-the-id': [
    'The signature covers only the id, so only the hash ties it to the content. Compare all of record.id with tools.idOf of the content, and return id_mismatch before you look at the signature.',
  ],
  'refuses-an-honest-record in 06.5': [
    'Make the content by leaving id and signature out of a copy, and not by choosing fields. All others stay as they are, also those that are null.',
  ],
  'refuses-an-honest-record in 06.6': [
    'Print what open verifies. The signer is record.author, even if the body names another, and the message is icn/v1/record: with the id directly behind it.',
  ],
  'changes-the-record': [
    "delete and assignments change the caller's object. Destructuring with a rest element gives you a copy without the two fields.",
  ],
  'believes-the-author': [
    'Let one call of isSignedBy decide for every record, with its author and the id behind icn/v1/record:. Accept on no other path. tools.fits alone lets weak keys through.',
  ],
  'remembers-a-record': [
    'A forger can copy any id and any author, so a verdict says nothing about the next record that has them. Remove what open stores between calls.',
  ],
  'convinces-another-peer': [
    'Print your message for both handshakes. Which fact does ben choose anew each time, and which one differs if cleo sits between two connections?',
    'The message needs all of peer.nonce against a replay, and all of binding against a man in the middle. Put them into a list or an object: in a template string, an object becomes [object Object].',
  ],
  'asks-for-more': [
    'The nonce of the peer makes the message fresh, and both ends know it. Use it in place of a time or a random number.',
  ],
  'two-texts-for-one-meeting': [
    'Remove each counter or other variable that outlives the call. The nonces make each handshake different.',
  ],
  'no-text': [
    'Print your result, and look for undefined in it. A field that the type Facts does not have gives that value.',
  ],
};

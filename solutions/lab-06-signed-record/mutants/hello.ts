/** Mutants of Hellos that cover too little or too much (06.7). */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inHello = inFile('hello.ts');

/** A Hello that covers these facts and no others. */
const covering = (facts: string) =>
  inHello("): Json => ({\n  purpose: 'icn/v1/hello',", `): Json => (${facts}) ?? ({`);

export const helloMutants: readonly Mutant[] = [
  {
    name: 'covers-own-nonce',
    misconception: 'My nonce is new, so my text is new.',
    edits: covering('[signer.did, signer.nonce]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
    listedAs: ["The signer's own nonce"],
  },
  {
    name: 'covers-both-nonces',
    misconception: 'Both nonces are new, so this meeting is the only one.',
    edits: covering('[signer.nonce, peer.nonce]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-both-dids',
    misconception: 'If both names are in it, it is clear who talks to whom.',
    edits: covering('[signer.did, peer.did]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
    listedAs: ["The signer's own nonce"],
  },
  {
    name: 'covers-the-link',
    misconception: 'The binding belongs to this link, so nothing else is needed.',
    edits: covering('[signer.did, peer.did, binding]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-all-but-the-link',
    misconception: 'Everything that both have said is covered.',
    edits: covering('[signer, peer]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
    listedAs: ['Two fresh nonces'],
  },
  {
    name: 'covers-a-few-letters',
    misconception: 'Random letters differ, so a few of them are enough.',
    edits: covering('[peer.nonce.slice(0, 4), binding.slice(0, 4)]'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'covers-objects-as-text',
    misconception: 'An object in a string is its content.',
    edits: covering('`${String(signer)} ${String(peer)} ${binding}`'),
    killedBy: '06.7',
    diagnosis: 'convinces-another-peer',
    listedAs: ['A string such as'],
  },
  {
    name: 'covers-the-time',
    misconception: 'With the time in it, yesterday is another text.',
    edits: covering('[signer.did, Date.now(), binding]'),
    killedBy: '06.7',
    diagnosis: 'asks-for-more',
  },
  {
    name: 'numbers-its-texts',
    misconception: 'A number that grows makes every text new.',
    edits: [
      ...covering('[signer.nonce, peer.nonce, binding, ++made]'),
      ...inHello('export const helloText', 'let made = 0;\n\nexport const helloText'),
    ],
    killedBy: '06.7',
    diagnosis: 'two-texts-for-one-meeting',
    listedAs: ['A counter'],
  },
  {
    name: 'covers-a-missing-field',
    misconception: 'A Hello has an id.',
    edits: covering('{ id: (signer as { id?: string }).id!, nonce: peer.nonce, binding }'),
    killedBy: '06.7',
    diagnosis: 'no-text',
  },
  {
    name: 'covers-small-letters',
    misconception: 'The case of a nonce does not matter.',
    edits: covering('[peer.nonce.toLowerCase(), binding]'),
    killedBy: '06.7',
    remark: 'similar-values',
    diagnosis: 'convinces-another-peer',
  },
  {
    name: 'adds-to-the-hello',
    misconception: 'Object.assign makes a new object.',
    edits: covering('Object.assign(peer, { binding })'),
    killedBy: '06.7',
    remark: 'changed-hello',
    diagnosis: 'changes-an-argument',
  },
];

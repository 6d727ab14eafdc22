/**
 * Question 06.9 of lab 06 (signed record): which Hellos must cleo send to pose as ann, if the signed message omits the
 * channel binding or the peer's nonce? The check simulates the attack with the learner's answer.
 */
import type { Check } from '#checkpoint';
import { comparing, fields, printed, type Part } from '#labs/harness/checks/answering.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';

interface Asked {
  readonly 'no-binding': { readonly ann: string; readonly ben: string };
  readonly 'no-peer-nonce': {
    readonly ann: string;
    readonly ben: string;
    readonly benToday: string;
  };
}

const drawAsked = (own: Random): Asked => {
  const [a, b, c, d, e] = own.shuffle(Array.from({ length: 90 }, (_, index) => index + 10));
  return {
    'no-binding': { ann: `a${a}`, ben: `b${b}` },
    'no-peer-nonce': { ann: `a${c}`, ben: `b${d}`, benToday: `b${e}` },
  };
};

interface Said {
  readonly did: unknown;
  readonly nonce: unknown;
}

const readSaid = (value: unknown): Said => {
  const { did, nonce } = fields(value);
  return { did, nonce };
};

/** The signed message of the first faulty program, which omits the channel binding. */
const withoutLink = (signer: Said, peer: Said): string =>
  literalOf([signer.did, peer.did, signer.nonce, peer.nonce], 300);
const withoutPeerNonce = (signer: Said, peer: Said): string =>
  literalOf([signer.did, peer.did, signer.nonce, 'binding'], 300);

/** Judges an attack. It succeeds if cleo claims to be ann, and ben verifies the same message that ann has signed. */
const judge = (
  fault: keyof Asked,
  answer: unknown,
  signed: string,
  checked: string,
  toBen: Said,
): Part => {
  const isAnn = toBen.did === 'ann';
  const common = {
    diagnosis: fault === 'no-binding' ? 'explain-no-binding' : 'explain-no-peer-nonce',
    saw: printed(answer),
  };
  if (!isAnn) {
    return {
      ...common,
      isRight: false,
      headline: `${fault}: cleo does not say to ben that she is ann`,
      expected: "a Hello to ben with the did 'ann'",
      because: 'ben checks the signature with the key of the DID that he is told',
    };
  }
  return {
    ...common,
    isRight: signed === checked,
    headline: `${fault}: ben is not convinced, because ann has signed another message`,
    saw: `ann has signed ${signed}, and ben checks ${checked}`,
    expected: 'the same message twice',
    because: 'a signature is valid only for the message that was signed',
  };
};

const PARTS: { readonly [Fault in keyof Asked]: (asked: Asked[Fault], answer: unknown) => Part } = {
  'no-binding'({ ann, ben }, answer) {
    const [toAnn, toBen] = [readSaid(fields(answer)['toAnn']), readSaid(fields(answer)['toBen'])];
    if (toAnn.did === 'ann' || toAnn.nonce === ann) {
      return {
        isRight: false,
        diagnosis: 'explain-own-hello',
        headline: 'no-binding: ann closes the connection, because somebody repeats her own Hello',
        saw: printed(fields(answer)['toAnn']),
        expected: 'a Hello with another did and another nonce than those of ann',
        because: 'a node refuses a Hello with its own DID or nonce',
      };
    }
    const signed = withoutLink({ did: 'ann', nonce: ann }, toAnn);
    return judge(
      'no-binding',
      answer,
      signed,
      withoutLink(toBen, { did: 'ben', nonce: ben }),
      toBen,
    );
  },
  'no-peer-nonce'({ ann, ben, benToday }, answer) {
    const toBen = readSaid(fields(answer)['toBen']);
    const signed = withoutPeerNonce({ did: 'ann', nonce: ann }, { did: 'ben', nonce: ben });
    const checked = withoutPeerNonce(toBen, { did: 'ben', nonce: benToday });
    return judge('no-peer-nonce', answer, signed, checked, toBen);
  },
};

export const explainCheck: Check = comparing<Asked>({
  id: '06.9',
  verb: 'explain',
  law: 'You can attack a Hello that omits a fact',
  points: 13,
  symbol: 'explain',
  form: { '*': { '*': { did: 'string', nonce: 'string' } } },
  draw: ({ own }) => [drawAsked(own)],
  argumentsOf: (asked) => [asked],
  inputText: () => 'the Hellos that cleo sends',
  partsOf: (asked, answer) => [
    PARTS['no-binding'](asked['no-binding'], answer['no-binding']),
    PARTS['no-peer-nonce'](asked['no-peer-nonce'], answer['no-peer-nonce']),
  ],
  question: ({ 'no-binding': now, 'no-peer-nonce': old }) => ({
    lines: [
      'You are cleo, and you want ben to believe that you are ann. You do not have her key.',
      'In a Hello a node sends its did and its nonce. You can send any values. Then a message is signed, and the other node verifies it.',
      '',
      'no-binding: the message has the did and the nonce of both nodes. It does not have the binding.',
      '  You have a connection to ann and a connection to ben. Both have sent you their Hello:',
      `    ann: { did: 'ann', nonce: '${now.ann}' }`,
      `    ben: { did: 'ben', nonce: '${now.ben}' }`,
      '  Which Hello do you send to ann, and which one to ben? You pass the signature of ann on to ben.',
      '',
      "no-peer-nonce: the message has both dids, the signer's nonce and the binding. It does not have the nonce of the peer.",
      '  You have found a signature of yesterday in a log. ann made it for ben, after these two Hellos:',
      `    ann: { did: 'ann', nonce: '${old.ann}' }`,
      `    ben: { did: 'ben', nonce: '${old.ben}' }`,
      `  Today you have a connection to ben with the same binding. He sends: { did: 'ben', nonce: '${old.benToday}' }.`,
      '  Which Hello do you send to ben, before you show him the signature?',
    ],
  }),
  proves: '2 Hellos that omit a fact: ben took cleo for ann',
});

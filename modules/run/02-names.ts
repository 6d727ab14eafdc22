/** Content Addressing: ann signs a payment, and ben changes it. Change `serialize` or a payment, and run it again. */
import { createHash, generateKeyPairSync, sign, verify } from 'node:crypto';

/** A popular answer in forums. */
const serialize = (value: object): string => JSON.stringify(value, Object.keys(value).sort());

const hashOf = (value: object): string =>
  createHash('sha256').update(serialize(value)).digest('hex');

const signed = { kind: 'pay', body: { to: 'ben', hours: 5 } };
const changed = { kind: 'pay', body: { to: 'ben', hours: 500 } };

const ann = generateKeyPairSync('ed25519');
const signature = sign(null, Buffer.from(hashOf(signed)), ann.privateKey);

for (const payment of [signed, changed]) {
  const isValid = verify(null, Buffer.from(hashOf(payment)), ann.publicKey, signature);
  console.log(JSON.stringify(payment));
  console.log(`  hash       ${hashOf(payment).slice(0, 16)}...`);
  console.log(`  signature  ${isValid ? 'valid' : 'not valid'}`);
}

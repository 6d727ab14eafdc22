/**
 * Implements the plumbing (low-level) commands of `npm run node` with the reference's layers. Each takes the bytes of
 * one JSON value and returns an answer.
 */
import type { Genesis } from '#contracts/genesis.ts';
import { ledgerTopic, type Did, type Json, type NetworkId } from '#contracts/identifiers.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { asJson, type Draft } from '#contracts/records.ts';
import { contentLayer, publicKeyOf } from '#reference/daemon/home/key-and-genesis.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { readNetwork } from '#reference/node/genesis.ts';
import { checkProof } from '#reference/layers/quarantine/proof.ts';
import { createSigner } from '#reference/layers/records/signer.ts';

export type Result = Outcome<{ readonly [name: string]: Json }, string>;

const content = contentLayer();
const layerOf = (network: string) =>
  referenceLayers.records({ content, network: network as NetworkId });

const ok = (value: { readonly [name: string]: Json }): Result => ({ ok: true, value });

type Fields = { readonly [name: string]: Json };

/** Parses the input as a JSON object, or refuses it. */
const fieldsOf = (input: Uint8Array): Outcome<Fields, string> => {
  const parsed = content.parse(input);
  if (!parsed.ok) return parsed;
  const { value } = parsed;
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? { ok: true, value: value as Fields }
    : refused('params_invalid', 'expected a JSON object');
};

const hexOf = (fields: Fields, name: string, bytes?: number): Outcome<Uint8Array, string> => {
  const text = fields[name];
  const whole = typeof text === 'string' && /^([0-9a-fA-F]{2})*$/.test(text);
  if (!whole || (bytes !== undefined && text.length !== 2 * bytes)) {
    const length = bytes === undefined ? '' : ` of ${bytes} bytes`;
    return refused('params_invalid', `${name}: expected hexadecimal${length}`);
  }
  return { ok: true, value: Buffer.from(text, 'hex') };
};

const canon = (input: Uint8Array): Result => {
  const parsed = content.parse(input);
  if (!parsed.ok) return parsed;
  const text = content.canonicalize(parsed.value);
  return text.ok ? ok({ canonical: text.value }) : text;
};

const hash = (input: Uint8Array): Result => {
  const parsed = content.parse(input);
  if (!parsed.ok) return parsed;
  const text = content.canonicalize(parsed.value);
  if (!text.ok) return text;
  const { value } = parsed;
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  const id = isObject ? content.id(value as Fields) : undefined;
  return ok({ hash: content.hash(text.value), ...(id?.ok ? { id: id.value } : {}) });
};

/** Converts a DID, a public key or a seed to the DID and the public key. */
const did = (input: Uint8Array): Result => {
  const parsed = content.parse(input);
  if (!parsed.ok) return parsed;
  const layer = layerOf('');
  const fields = typeof parsed.value === 'string' ? ok({ did: parsed.value }) : fieldsOf(input);
  if (!fields.ok) return fields;
  const text = fields.value['did'];
  if (text !== undefined) {
    if (typeof text !== 'string') return refused('params_invalid', 'did: expected a text');
    const key = layer.publicKey(text);
    return key.ok ? ok({ did: text, publicKey: key.value.toHex() }) : key;
  }
  if (fields.value['seed'] !== undefined) {
    const seed = hexOf(fields.value, 'seed', 32);
    if (!seed.ok) return seed;
    const signer = createSigner(seed.value);
    const key = layer.publicKey(signer.did);
    return key.ok ? ok({ did: signer.did, publicKey: key.value.toHex() }) : key;
  }
  const key = hexOf(fields.value, 'publicKey', 32);
  if (!key.ok) return key;
  const spelled = layer.did(key.value);
  const back = layer.publicKey(spelled);
  return back.ok ? ok({ did: spelled, publicKey: key.value.toHex() }) : back;
};

/** `{seed, message}` in hex gives a signature; `{seed, record}` a signed record. */
const sign = (input: Uint8Array): Result => {
  const fields = fieldsOf(input);
  if (!fields.ok) return fields;
  const seed = hexOf(fields.value, 'seed', 32);
  if (!seed.ok) return seed;
  const signer = createSigner(seed.value);
  const { record } = fields.value;
  if (record === undefined) {
    const message = hexOf(fields.value, 'message');
    return message.ok
      ? ok({ did: signer.did, signature: signer.sign(message.value).toHex() })
      : message;
  }
  const draft = record as unknown as Draft; // The call of `open` below checks every field.
  if (draft?.author !== signer.did) {
    return refused(
      'unauthorised',
      `the seed is that of ${signer.did}, the author is ${draft?.author}`,
    );
  }
  const layer = layerOf(draft.network);
  const signed = layer.sign(draft, signer);
  const opened = layer.open(asJson(signed));
  return opened.ok ? ok({ record: asJson(signed) }) : opened;
};

/** Verifies `{did | publicKey, message, signature}` in hex, or a whole signed record. */
const verifySignature = (input: Uint8Array): Result => {
  const fields = fieldsOf(input);
  if (!fields.ok) return fields;
  const value = (fields.value['record'] ?? fields.value) as Fields;
  if (value['kind'] !== undefined) {
    const opened = layerOf(String(value['network'])).open(value);
    return opened.ok ? ok({ id: opened.value.id }) : opened;
  }
  const message = hexOf(value, 'message');
  if (!message.ok) return message;
  const signature = hexOf(value, 'signature');
  if (!signature.ok) return signature;
  const layer = layerOf('');
  let author = value['did'];
  if (author === undefined) {
    const key = hexOf(value, 'publicKey', 32);
    if (!key.ok) return key;
    author = layer.did(key.value);
  }
  const valid =
    typeof author === 'string' && layer.verify(author as Did, message.value, signature.value);
  return valid
    ? ok({ did: author })
    : refused('signature_invalid', 'strict RFC 8032 does not accept this signature');
};

/** Takes `{genesis, records}`. Returns the verdict of each record in the order given, and the resulting state. */
const validate = (input: Uint8Array): Result => {
  const fields = fieldsOf(input);
  if (!fields.ok) return fields;
  const { genesis, records } = fields.value;
  if (!Array.isArray(records) || genesis === undefined) {
    return refused('params_invalid', 'expected {"genesis": ..., "records": [...]}');
  }
  const network = readNetwork(Buffer.from(JSON.stringify(genesis)), content, publicKeyOf);
  const layer = layerOf(network.id);
  const ledger = referenceLayers.ledger({ genesis: network.genesis });
  const statuses = new Map<string, Json>();
  const rows = (records as readonly Json[]).map((claim, index) => {
    const opened = layer.open(claim);
    if (!opened.ok) return { index, status: opened.status, reason: opened.reason };
    const { id } = opened.value;
    const change = ledger.add(opened.value);
    for (const { id: decided, verdict } of change.verdicts) {
      if (verdict.status !== 'duplicate') statuses.set(decided, { ...verdict });
    }
    return { index, id, ...change.verdicts[0]!.verdict };
  });
  const verdicts = rows.map((row): Json => {
    const later = 'id' in row && row.status === 'pending' ? statuses.get(row.id) : undefined;
    const standing = 'id' in row ? (ledger.standing(row.id) ?? null) : null;
    return { ...row, ...(later as Fields | undefined), standing };
  });
  return ok({ network: network.id, verdicts, ...stateOf(network.genesis, ledger) });
};

const stateOf = (
  genesis: Genesis,
  ledger: ReturnType<typeof referenceLayers.ledger>,
): { readonly balances: Json; readonly conflicts: Json } => ({
  balances: Object.fromEntries(
    genesis.currencies.map(({ name }) => [
      name,
      Object.fromEntries(
        [...ledger.balances(ledgerTopic(name))].map(([account, balance]) => [
          account,
          String(balance),
        ]),
      ),
    ]),
  ),
  conflicts: genesis.currencies.flatMap(({ name }) =>
    ledger.conflicts(ledgerTopic(name)).map((conflict) => ({ ...conflict })),
  ),
});

/**
 * Takes `{records: [one, other]}`, and checks that they prove a fork: their author signed both after the same record.
 */
const conflict = (input: Uint8Array): Result => {
  const fields = fieldsOf(input);
  if (!fields.ok) return fields;
  const { records } = fields.value;
  const [one, other, ...more] = Array.isArray(records) ? (records as readonly Json[]) : [];
  if (one === undefined || other === undefined || more.length > 0) {
    return refused('params_invalid', 'expected {"records": [one, other]}');
  }
  const network = String(Object(one)['network']);
  const proof = checkProof(layerOf(network), one, other);
  return proof.ok ? ok({ network, ...proof.value }) : proof;
};

/** What each command does with the bytes of one input. */
export const plumbs = { canon, hash, did, sign, verify: verifySignature, conflict, validate };

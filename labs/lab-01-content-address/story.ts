/**
 * The scenario for the graft of lab 01 (content addressing), which runs the learner's code in a real node, `yours`. Two
 * nodes get one record with its keys in different orders, and must compute the same id.
 *
 * The nodes connect only afterwards. A node with a wrong canonical form cannot connect, and a failed connection would
 * not show the learner what is wrong.
 */
import chalk from 'chalk';
import type { Place } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import { agree, pad, pay } from '#reference/commands/local-cluster.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { createChain, offer, payment } from '../harness/graft/entries.ts';
import { connecting, LayerFault, starting, type Cast, type Story } from '../harness/graft/story.ts';
import { askTap } from '../harness/graft/tap.ts';
import { createTap, type Report } from './tap.ts';

const NAME_OF: Place = { file: 'content.ts', symbol: 'nameOf' };
const CANONICAL: Place = { file: 'content.ts', symbol: 'canonical' };
const READ: Place = { file: 'content.ts', symbol: 'read' };

const TEXT_CHARACTERS = 44;
const ID_CHARACTERS = 16;

const excerpt = (text: string, from = 0): string =>
  `${from > 0 ? '...' : ''}${text.slice(from, from + TEXT_CHARACTERS)}...`;

const short = (id: string): string => id.slice(0, ID_CHARACTERS);

/** An equal value whose keys stand in descending order, at every depth. */
const reordered = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(reordered);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? 1 : -1));
  return Object.fromEntries(entries.map(([key, each]) => [key, reordered(each)]));
};

/**
 * Explains why the learner's node computed a different id, with the first difference in the canonical form if there is
 * one.
 */
const faultOf = ({ id: _id, signature: _signature, ...content }: SignedRecord, form: string): LayerFault => {
  const right = createContent().canonicalize(content);
  if (!right.ok || right.value === form) {
    const expected = 'the hash of the canonical form of the record, without its id and signature';
    return new LayerFault('one record has two ids, although your canonical form is right', expected, NAME_OF);
  }
  const differsAt = right.value.split('').findIndex((character, index) => character !== form[index]);
  const from = Math.max(0, differsAt - TEXT_CHARACTERS / 4);
  return new LayerFault(
    `one record has two ids: your node writes ${excerpt(form, from)}`,
    excerpt(right.value, from),
    CANONICAL,
  );
};

const naming = async ({ yours, ann, say }: Cast, record: SignedRecord): Promise<void> => {
  say(chalk.bold(`${pad('dora')} pays ben 5 h; two nodes get the record, with different key order`));
  for (const [actor, value] of [
    [ann, record],
    [yours, reordered(record)],
  ] as const) {
    say(`${pad(actor.name)} reads  ${excerpt(JSON.stringify(value))}`);
    await offer(actor, value);
  }
  const [ofAnn = ''] = (await ann.ask('ledger.head', {})).heads;
  const { text = '', id = '', form = '', isRead } = await askTap<Report>(yours);
  if (text) say(`${pad('yours')} hashes ${excerpt(text)}`);
  say(`${pad('ann')} computes the id ${short(ofAnn)}`);
  say(`${pad('yours')} computes the id ${short(id)}`);
  if (id !== ofAnn) throw faultOf(record, form);
  if (!isRead) {
    throw new LayerFault('your node refuses the string that it has hashed', 'a canonical form is always accepted', READ);
  }
};

/**
 * Offers a record whose content was changed. A `nameOf` that just returns the record's `id` field also agrees with ann,
 * so only a changed record exposes it.
 */
const tampering = async ({ yours, ben, absent, say }: Cast, record: SignedRecord): Promise<void> => {
  say(chalk.bold(`${pad('ben')} changes dora's next payment from 1 h to 50 h, and keeps its id`));
  await offer(yours, { ...record, body: { ...record.body, accounts: payment(absent[0]!, ben, 50) } });
  const { id = '' } = await askTap<Report>(yours);
  if (id === record.id) {
    throw new LayerFault('two different records have one id', 'another id, because it is the hash of the content', NAME_OF);
  }
  say(`${pad('yours')} computes ${short(id)}, not ${short(record.id)}: refused`);
};

export const story: Story = {
  absent: ['dora'],
  quiet: true,
  createTap,
  async tell(cast) {
    const { yours, ben, say } = cast;
    const dora = cast.absent[0]!;
    await starting(cast);
    const sign = await createChain(cast, dora);
    await naming(cast, sign({ accounts: payment(dora, ben, 5), memo: 'roof of the "Café"' }));
    // This step needs a new record, because a node does not verify a record whose id it already has.
    await tampering(cast, sign({ accounts: payment(dora, ben, 1) }));
    say(chalk.bold('the same id means the same payment: dora must owe 5 h, not 10 h'));
    await connecting(cast);
    await pay(cast, yours, ben, '1');
    await agree(cast, { yours: '-1.00', ben: '+6.00', dora: '-5.00', sum: '0.00' });
  },
};

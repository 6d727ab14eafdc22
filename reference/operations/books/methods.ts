/**
 * The node's methods `ledger.export`, `ledger.import`, `ledger.head` and `ledger.verify`. An export has one line for
 * every record that balances follow from. The council's records come first, because entries name certificates. Each
 * ledger follows, in causal order.
 */
import * as z from 'zod';
import type { Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { RECORD_BYTES_MAX } from '#contracts/records.ts';
import { keyNewsOf } from '../credit/unmoved.ts';
import {
  change,
  currency,
  currencyOf,
  inCurrency,
  method,
  none,
  ok,
  type InCurrency,
} from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { claimedBy, topicsOfBooks, type Claimed } from './claims.ts';

/** The topics of one currency, or of all currencies if `name` is undefined. */
const topicsOf = (node: Node, name: string | undefined) => {
  const { currencies } = node.network.genesis;
  if (name === undefined) return { ok: true, value: topicsOfBooks(currencies) } as const;
  const found = currencyOf(node, name);
  return found.ok ? ({ ok: true, value: topicsOfBooks([found.value]) } as const) : found;
};

const exported = (node: Node, asked: InCurrency) => {
  const topics = topicsOf(node, asked.currency);
  return topics.ok ? ok(topics.value.flatMap((topic) => [...node.exported(topic)])) : topics;
};

const parse = (lines: readonly string[], before: number): Outcome<Json[], 'json_malformed'> => {
  const records: Json[] = [];
  for (const [index, line] of lines.entries()) {
    try {
      records.push(JSON.parse(line) as Json);
    } catch {
      return refused(
        'json_malformed',
        `line ${before + index + 1} is not JSON: expected a file that "npm run node export FILE" wrote`,
      );
    }
  }
  return { ok: true, value: records };
};

/** What a record names and this node does not have: other records, or a certificate with its votes. */
const lackedIn = (node: Node, topic: Topic): ((record: Claimed) => RecordId[]) => {
  const knowledge = node.knowledge(topic);
  const certified = new Set(node.council.certificates().map(({ proposal }) => proposal.id));
  return ({ links, certificate }) => [
    ...links.filter((id) => !knowledge.has(id)),
    ...(certificate === undefined || certified.has(certificate) ? [] : [certificate]),
  ];
};

const lot = z.strictObject({
  currency,
  lines: z
    .array(
      z
        .string()
        .max(RECORD_BYTES_MAX, `longer than a record: ${RECORD_BYTES_MAX} characters at most`),
    )
    .max(100_000),
  /** How many lines of the same file earlier calls have offered, so that a refusal has the right line number. */
  before: z.int().min(0).default(0),
});

/** A record of a batch that was not stored: its line, the reason, and the missing records that it names. */
type Outside = {
  readonly line: number;
  readonly why: string;
  readonly lacks: readonly RecordId[];
};

const imported = async (node: Node, asked: z.infer<typeof lot>) => {
  const topics = topicsOf(node, asked.currency);
  if (!topics.ok) return topics;
  const parsed = parse(asked.lines, asked.before);
  if (!parsed.ok) return parsed;
  const lines = parsed.value.map((record, line) => ({ record, line, claimed: claimedBy(record) }));
  const [, first] = topics.value;
  /**
   * The topic into which a record is imported. A record of any other topic goes to the first ledger, which refuses it.
   */
  const doorOf = ({ topic = '' }: Claimed) => (topics.value.includes(topic) ? topic : first);
  const total = { taken: 0, refused: 0 };
  const reasons = new Set<string>();
  const outside: Outside[] = [];
  for (const topic of topics.value) {
    const own = lines.filter(({ claimed }) => doorOf(claimed) === topic);
    if (own.length === 0) continue;
    const found = await node.imported(
      topic,
      own.map(({ record }) => record),
    );
    total.taken += found.taken;
    total.refused += found.refused;
    for (const reason of found.reasons) reasons.add(reason);
    if (found.outside.length === 0) continue;
    const lacks = lackedIn(node, topic);
    for (const { index, why } of found.outside) {
      const { line, claimed } = own[index]!;
      outside.push({ line, why, lacks: why === 'ancestors_missing' ? lacks(claimed) : [] });
    }
  }
  const views = node.topics().filter(({ topic }) => topics.value.includes(topic));
  const { hindrance } = node.council.view();
  return ok({
    offered: lines.length,
    ...total,
    reasons: [...reasons].sort(),
    waiting: views.reduce((sum, { waiting }) => sum + waiting, 0),
    missing: views.reduce((sum, { missing }) => sum + missing, 0),
    outside,
    hindrance: hindrance ? `certificate ${hindrance.number}: ${hindrance.reason}` : null,
    ...keyNewsOf(node),
  });
};

/** The most problems that a refusal lists, so that it fits on a line. */
const PROBLEMS_SHOWN_MAX = 3;

const problemsText = (problems: readonly string[]): string => {
  const shown = problems.slice(0, PROBLEMS_SHOWN_MAX).join('; ');
  const more = problems.length - PROBLEMS_SHOWN_MAX;
  return `${shown}${more > 0 ? `; and ${more} more` : ''}. Export what you can, then sync a new store from peers`;
};

/** Records checked before other work gets its turn. */
const VERIFY_SLICE = 64;

const verify = async (node: Node) => {
  const run = node.verify();
  for (;;) {
    for (let count = 0; count < VERIFY_SLICE; count++) {
      const { done, value } = run.next();
      if (!done) continue;
      const stored = node.topics().filter(({ retention }) => retention === undefined);
      const records = stored.reduce((sum, topic) => sum + topic.records, 0);
      if (value.length > 0) return refused('store_inconsistent', problemsText(value));
      const { loss } = node.home();
      return loss ? refused('records_missing', loss.reason) : ok({ records, problems: [] });
    }
    await new Promise((resolve) => setImmediate(resolve));
  }
};

/** The most ids in one answer. A network with many concurrent authors has more heads than anybody reads. */
const IDS_MAX = 1_000;

const head = (node: Node, asked: InCurrency) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const knowledge = node.knowledge(found.value.topic);
  const [heads, tips] = [knowledge.heads(), knowledge.tips()];
  return ok({
    currency: found.value.name,
    records: knowledge.count,
    heads: heads.slice(0, IDS_MAX),
    tips: tips.slice(0, IDS_MAX).map(({ author, sequence, id }) => ({
      author: nameOf(author, node.network.genesis),
      sequence,
      id,
    })),
    more: Math.max(heads.length, tips.length, IDS_MAX) - IDS_MAX,
  });
};

export const booksMethods = {
  'ledger.export': method(
    'lists the records of the books as canonical text, in causal order',
    inCurrency,
    exported,
  ),
  'ledger.import': change('checks and stores exported records', lot, imported),
  'ledger.head': method(
    'lists the heads of a ledger, and the last record of each chain',
    inCurrency,
    head,
  ),
  'ledger.verify': method('checks all stored records and balances again', none, verify),
};

/**
 * The methods of a node for the merge report, for forks, and for the quarantine, which holds refused and displaced
 * entries.
 */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { QUARANTINE_ITEMS_MAX, type QuarantineRecord } from '#contracts/quarantine.ts';
import { idPrefix, onlyOne } from '../shared/entries.ts';
import {
  change,
  currencyOf,
  inCurrency,
  method,
  none,
  ok,
  type InCurrency,
} from '../shared/method.ts';
import { decisionView, itemViews, proofViews, recordView } from './views.ts';
import { effectOfChoice, effectOfFork } from '../credit/branches.ts';
import { forkedKeys, forkView, keysToReplace, needsDecision } from '../credit/forks.ts';

const byId = z.strictObject({ id: idPrefix });
type ById = z.infer<typeof byId>;

/** Finds an item by the beginning of its key or of the id that it claims. A whole key is never ambiguous. */
const itemOf = (
  node: Node,
  prefix: string,
): Outcome<QuarantineRecord, 'quarantine_unknown' | 'quarantine_ambiguous'> => {
  const exact = node.quarantine.get(prefix);
  const found = exact
    ? [exact]
    : node.quarantine
        .list(true)
        .filter(({ key, id }) => [key, id].some((each) => each.startsWith(prefix)));
  return onlyOne(
    found,
    {
      what: `item ${prefix} in quarantine`,
      unknown: 'quarantine_unknown',
      ambiguous: 'quarantine_ambiguous',
    },
    ({ key, id, reason }) => `${key} (${reason}, record ${id})`,
  );
};

const report = (node: Node) => {
  const decision = node.mergeReport();
  return ok(decision ? decisionView(node, decision) : null);
};

const conflicts = (node: Node, asked: InCurrency) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { topic } = found.value;
  const keys = new Map(
    forkedKeys(node)
      .filter((key) => key.topic === topic)
      .map((key) => [key.did, forkView(node, key)]),
  );
  const unreplaced = new Set(keysToReplace(node).map(({ did }) => did));
  return ok(
    node.conflicts(topic).flatMap((view) => {
      const { author } = view.conflict;
      const key = { ...keys.get(author)!, isReplaced: !unreplaced.has(author) };
      const effect = effectOfFork(node, view);
      const choices = (needsDecision(node, view) ? view.records : []).map(({ id, body }) => ({
        id,
        memo: ('memo' in body && body.memo) || null,
        effect: effectOfChoice(node, view, id),
      }));
      return proofViews(node, view).map((proof) => ({
        ...proof,
        key,
        effect,
        choices: choices.filter(({ id }) => proof.records.some((record) => record.id === id)),
      }));
    }),
  );
};

const list = (node: Node) => {
  const items = itemViews(node, node.quarantine.list());
  return ok({ items, count: items.length, itemsMax: QUARANTINE_ITEMS_MAX });
};

const get = (node: Node, { id }: ById) => {
  const item = itemOf(node, id);
  return item.ok ? ok(recordView(node, item.value)) : item;
};

const release = async (node: Node, { id }: ById) => {
  const item = itemOf(node, id);
  if (!item.ok) return item;
  const released = await node.quarantine.release(item.value.key);
  return released.ok ? ok({ released: released.value, key: item.value.key }) : released;
};

const drop = async (node: Node, { id }: ById) => {
  const item = itemOf(node, id);
  if (!item.ok) return item;
  const { key } = item.value;
  return (await node.quarantine.drop(key))
    ? ok({ dropped: item.value.id, key })
    : refused('quarantine_unknown', `${key} is not here any more`);
};

export const quarantineMethods = {
  'ledger.merge.report': method('reports on the last batch of new entries', none, report),
  'ledger.conflicts': method(
    'lists each fork, with two records as its proof',
    inCurrency,
    conflicts,
  ),
  'ledger.quarantine.list': method(
    'lists the items in quarantine, newest first, without their records',
    none,
    list,
  ),
  'ledger.quarantine.get': method('shows one item with its record', byId, get),
  'ledger.quarantine.release': change(
    'judges an item again, and removes it if it counts now',
    byId,
    release,
  ),
  'ledger.quarantine.drop': change('removes an item; the ledger does not change', byId, drop),
  'ledger.quarantine.purge': change('removes the expired items', none, async (node) =>
    ok({ purged: await node.quarantine.purge() }),
  ),
};

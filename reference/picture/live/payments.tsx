/**
 * The section of the live page that lists payments, newest first. With several nodes, a payment names the nodes that
 * lack it.
 */
import { useState } from 'preact/hooks';
import { partsOf } from '../holding.ts';
import { Blocks } from '../page/blocks.tsx';
import type { Look } from '../page/look.ts';
import { listed } from '../sentences.ts';
import { Command, More, Time } from './parts.tsx';
import type { Overview, ShownPayment } from './scene.ts';
import { namesOf } from './sides.ts';

interface PaymentsProps {
  readonly nodes: readonly Overview[];
  readonly unit: string;
  readonly look: Look;
}

const FEW = 8;

/** The payments of all nodes, each once. One node's list keeps the order that the node gave it. */
const paymentsOf = (nodes: readonly Overview[]): readonly ShownPayment[] => {
  const all = nodes.flatMap(({ payments }) => payments.items);
  if (nodes.length === 1) return all;
  return [...new Map(all.map((each) => [each.id, each])).values()].sort((a, b) => b.atMs - a.atMs);
};

const lacking = (nodes: readonly Overview[], { entry }: ShownPayment): readonly string[] => {
  if (entry === undefined || nodes.length === 1) return [];
  const { author, number } = partsOf(entry);
  const countOn = ({ clock }: Overview): number =>
    Object.hasOwn(clock, author) ? clock[author]! : 0;
  return namesOf(nodes.filter((node) => countOn(node) < number));
};

export const Payments = ({ nodes, unit, look }: PaymentsProps) => {
  const [isLong, setLong] = useState(false);
  /** The row that has the focus stays in the short list, even after newer payments. */
  const [kept, keep] = useState('');
  const payments = paymentsOf(nodes);
  const count = Math.max(payments.length, ...nodes.map((node) => node.payments.count));
  // A page with several nodes needs no notice about unconfirmed payments, because it shows which nodes lack a payment.
  const unconfirmed = nodes.length === 1 ? nodes[0]!.unconfirmed : undefined;
  return (
    <section class="payments" aria-labelledby="payments">
      <h2 id="payments">
        {nodes.length === 1 ? 'All payments' : 'Payments'}{' '}
        {count > 0 && <small>{count.toLocaleString()}, newest first</small>}
      </h2>
      {count === 0 && <p class="legend">There is no payment in {unit}.</p>}
      <ol>
        {payments
          .filter(({ id }, place) => isLong || place < FEW || id === kept)
          .map((payment) => (
            <Row
              key={payment.id}
              {...{ payment, unit, look, keep }}
              without={lacking(nodes, payment)}
              isUnconfirmed={unconfirmed !== undefined && payment.isUnconfirmed === true}
            />
          ))}
      </ol>
      <More
        held={payments.length}
        command={nodes[0]!.commands?.payments}
        {...{ count, few: FEW, isLong, setLong }}
      />
      {unconfirmed && (
        <div class="more">
          <p>{unconfirmed.text}</p>
          {unconfirmed.command !== undefined && <Command text={unconfirmed.command} />}
        </div>
      )}
    </section>
  );
};

interface RowProps extends Omit<PaymentsProps, 'nodes'> {
  readonly payment: ShownPayment;
  /** The nodes that do not hold it. */
  readonly without: readonly string[];
  readonly isUnconfirmed: boolean;
  readonly keep: (id: string) => void;
}

const Row = ({ payment, unit, look, without, isUnconfirmed, keep }: RowProps) => {
  const { id, entry, from, to, amount, atMs, memo, note, counts, isFinal } = payment;
  const finality = isFinal
    ? 'It is final: the stewards have certified it.'
    : 'It counts, and is provisional until the stewards certify it.';
  return (
    <li data-counts={counts || undefined}>
      <details>
        <summary onFocus={() => keep(id)} onBlur={() => keep('')}>
          <span class="what">
            <span class="paid">
              <b>{from}</b> paid <b>{to}</b> {amount} <bdi>{unit}</bdi>
            </span>{' '}
            {memo !== undefined && <q dir="auto">{memo}</q>} {note !== undefined && <em>{note}</em>}{' '}
            {without.length > 0 && <em>has not reached {listed(without)}</em>}
            {isUnconfirmed && <em>not confirmed by a peer</em>}
          </span>
          {entry !== undefined && <Blocks entries={[entry]} as="held" look={look} maxPx={0} />}
          <Time atMs={atMs} />
        </summary>
        <p>
          {counts ? finality : 'It changes no balance.'} Its id is <code>{id}</code>
        </p>
      </details>
    </li>
  );
};

/** The first section of a node's live page: the member's balance, the form to pay, and the member's own payments. */
import { useState } from 'preact/hooks';
import { Attention } from '#reference/picture/live/attention.tsx';
import { More, Time } from '#reference/picture/live/parts.tsx';
import type { Overview, OwnAccount, OwnPayment } from '#reference/picture/live/scene.ts';
import type { Post } from '../messages.ts';
import { canBegin, Pay } from './pay.tsx';
import { usePaying, type Paying } from './paying.ts';
import { Statement } from './statement.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './account.css';

const FEW = 5;

const MEANINGS = {
  'only on this computer': 'no peer is known to hold it. Keep the node running.',
  'with peers': 'another node holds it too.',
  final: 'the stewards have certified it.',
};

/** A single steward can certify a payment that has never left her computer, and would lose it with her disk. */
const reachOf = ({ isUnconfirmed, isFinal }: OwnPayment): keyof typeof MEANINGS =>
  isUnconfirmed ? 'only on this computer' : isFinal ? 'final' : 'with peers';

const Row = ({ payment, paying }: { readonly payment: OwnPayment; readonly paying: Paying }) => {
  const { id, from, to, amount, change, atMs, memo, note, counts, refund } = payment;
  const isOut = change.startsWith('-');
  const beginRefund = (): void => paying.review({ method: 'ledger.refund', params: { entry: id } });
  return (
    <li data-counts={counts || undefined}>
      <span class="what">
        {isOut ? 'to' : 'from'} <b>{isOut ? to : from}</b>{' '}
        {memo !== undefined && <q dir="auto">{memo}</q>} {note !== undefined && <em>{note}</em>}
      </span>{' '}
      <b class="change">{change.replace('-', '−')}</b>{' '}
      <small>
        {counts && <span data-reach={reachOf(payment)}>{reachOf(payment)}</span>}{' '}
        <Time atMs={atMs} /> <code>{id.slice(0, 8)}</code>
        {refund === 'partial' && ' partly refunded'}
      </small>{' '}
      {refund === 'made' && <small>refunded</small>}
      {refund && refund !== 'made' && (
        <span class="buttons">
          <button
            type="button"
            aria-label={`Refund ${amount} to ${from}`}
            disabled={!canBegin(paying)}
            aria-disabled={paying.isBusy || undefined}
            onClick={beginRefund}
          >
            Refund
          </button>
        </span>
      )}
    </li>
  );
};

interface AccountProps {
  readonly node: Overview;
  readonly account: OwnAccount;
  readonly unit: string;
  readonly post: Post;
}

export const Account = ({ node, account, unit, post }: AccountProps) => {
  const { id, spendable, shortfall, payments } = account;
  const paying = usePaying(post, id);
  const [isLong, setLong] = useState(false);
  const shown = isLong ? payments : payments.slice(0, FEW);
  const reaches = new Set(shown.filter(({ counts }) => counts).map(reachOf));
  return (
    <section class="account" aria-labelledby="account" {...paying.handlers}>
      <h2 id="account">Your account</h2>
      <dl class="figures">
        <div>
          <dt>Balance</dt>
          <dd>
            <b>{node.balance.replace('-', '−')}</b> <bdi>{unit}</bdi>
          </dd>
        </div>
        <div>
          <dt>You can spend</dt>
          <dd>
            <b>{spendable}</b> <bdi>{unit}</bdi>
          </dd>
        </div>
      </dl>
      {shortfall !== undefined && <p class="legend">{shortfall}</p>}
      <Attention nodes={[node]} />
      <div class="daily">
        <Pay {...{ paying, node, unit }} />
        <div class="own-payments">
          <h3>Your payments</h3>
          {payments.length === 0 && (
            <p class="legend">
              You have no payment in <bdi>{unit}</bdi>.
            </p>
          )}
          <ol>
            {shown.map((payment) => (
              <Row key={payment.id} {...{ payment, paying }} />
            ))}
          </ol>
          <More
            held={payments.length}
            count={payments.length}
            command={undefined}
            {...{ few: FEW, isLong, setLong }}
          />
          {[...reaches].map((reach) => (
            <p class="legend" key={reach}>
              <b>{reach}:</b> {MEANINGS[reach]}
            </p>
          ))}
          <Statement post={post} />
        </div>
      </div>
    </section>
  );
};

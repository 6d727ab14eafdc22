/** The form for a payment on a node's live page, and the panel that shows each later step of `paying.ts` in words. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Time } from '#reference/picture/live/parts.tsx';
import type { Overview } from '#reference/picture/live/scene.ts';
import { capital } from '#reference/picture/sentences.ts';
import type { Review } from '../messages.ts';
import type { Paying, Pending } from './paying.ts';

/**
 * Matches the texts that get no full stop: questions, and texts from whose end people copy a command, a DID or an
 * amount.
 */
const OPEN_END = /npm run|npx |did:key:|: type |\?$/;

/** Shows a message of a command as a sentence. A DID at its beginning stays as it is. */
const Reason = ({ text }: { readonly text: string }) => (
  <p>
    {text.startsWith('did:') ? text : capital(text, [])}
    {!OPEN_END.test(text) && '.'}
  </p>
);

/** `ben 2.50 hours`, and below it the memo. */
const Transfer = ({ verb, review }: { readonly verb: string; readonly review: Review }) => (
  <p class="transfer">
    {verb} <b>{review.to}</b>{' '}
    <b>
      {review.amount} <bdi>{review.unit}</bdi>
    </b>
    {review.refunds !== undefined && ` back, for entry ${review.refunds}`}.{' '}
    {review.memo !== undefined && <q dir="auto">{review.memo}</q>}
  </p>
);

const Warnings = ({ warnings }: Pick<Review, 'warnings'>) => (
  <>
    {warnings.map((text) => (
      <p class="warning" key={text}>
        <b>Warning:</b> {text}
      </p>
    ))}
  </>
);

/** What a member should know about an order whose answer is lost. */
export const Doubt = ({ review, sentAtMs }: Pending) => (
  <>
    <Transfer verb="You may have paid" review={review} />
    <p>
      You sent it at <Time atMs={sentAtMs} />. Before you pay it again, look for it under “Your
      payments” on a page that the node answers.
    </p>
  </>
);

interface Content {
  readonly title: string;
  readonly body: ComponentChildren;
  /** The action of each button, by its label. */
  readonly buttons?: { readonly [label: string]: () => void };
}

const SIGN = 'Sign and pay';

const contentOf = ({ step, review, sign, close }: Paying): Content | undefined => {
  switch (step.name) {
    case 'form':
      return undefined;
    case 'refused': {
      const { reason, anyway } = step.failure;
      return {
        title: 'Nothing is paid',
        body: <Reason text={reason} />,
        buttons: { Close: close, ...(anyway && { 'Review anyway': () => review(anyway) }) },
      };
    }
    case 'review':
      return {
        title: step.unpaid === undefined ? 'Check before you sign' : 'Nothing is paid yet',
        body: (
          <>
            {step.unpaid !== undefined && <Reason text={step.unpaid} />}
            <Transfer verb="You pay" review={step.review} />
            <Warnings warnings={[...step.review.notes, ...step.review.warnings]} />
            <p>You cannot take a signed payment back.</p>
            <p class="legend">
              The payee’s DID is <code>{step.review.did}</code>
            </p>
          </>
        ),
        buttons: { [SIGN]: () => sign(step.review), Cancel: close },
      };
    case 'signing':
      return { title: 'Signing', body: <Transfer verb="You pay" review={step.review} /> };
    case 'unknown':
      return {
        title: 'The outcome is not known',
        body: (
          <>
            <Reason text={step.reason} />
            <Doubt {...step} />
            <p>
              This page keeps asking. A question pays nothing. If you start the node again, keep
              this tab, and open its new address in another one.
            </p>
          </>
        ),
        buttons: { 'Stop asking': close },
      };
    case 'paid':
      return {
        title: 'Paid',
        body: (
          <>
            <Transfer verb="You paid" review={step.review} />
            <Reason text={step.proof} />
            <Warnings {...step.review} />
          </>
        ),
      };
    case 'duplicate': {
      const { method, params } = step.review.order;
      const again = (): void => review({ method, params: { ...params, once: undefined } });
      return {
        title: 'Paid once, and not again',
        body: (
          <>
            <Transfer verb="You paid" review={step.review} />
            <p>That happened while this review was open, perhaps in another tab or a terminal.</p>
            <Reason text={step.reason} />
          </>
        ),
        buttons: {
          Close: close,
          ...(method === 'ledger.pay' && { 'Review a second payment': again }),
        },
      };
    }
  }
};

interface PayProps {
  readonly paying: Paying;
  readonly node: Overview;
  readonly unit: string;
}

/** Whether the member can begin a payment or a refund. */
export const canBegin = ({ step }: Paying): boolean =>
  ['form', 'refused', 'paid'].includes(step.name);

export const Pay = ({ paying, node, unit }: PayProps) => {
  const { step, isBusy } = paying;
  const content = contentOf(paying);
  const panel = useRef<HTMLDivElement>(null);
  const form = useRef<HTMLFormElement>(null);
  const first = useRef(step);
  /** The field or button with which the member began. It gets the focus back when the panel closes. */
  const opener = useRef<HTMLElement>(null);

  // The panel gets the focus, and not its button, so that a held Enter key signs nothing.
  useLayoutEffect(() => {
    const isPaid = step.name === 'paid' || step.name === 'duplicate';
    if (isPaid && step.review.refunds === undefined) form.current!.reset();
    if (step === first.current) return;
    const { activeElement } = document;
    if (activeElement?.closest('.pay form, .own-payments'))
      opener.current = activeElement as HTMLElement;
    (panel.current ?? opener.current)?.focus();
    // With a long memo, the panel is higher than the window. The payee and the amount are at its top.
    panel.current?.querySelector('h4')!.scrollIntoView({ block: 'nearest' });
  }, [step.name === 'unknown' || step]);

  const submit = (event: Event): void => {
    event.preventDefault();
    const fields = new FormData(form.current!);
    const [to, amount, memo] = ['to', 'amount', 'memo'].map((name) =>
      (fields.get(name) as string).trim(),
    );
    const params = { to, amount, currency: node.currency, ...(memo && { memo }) };
    paying.review({ method: 'ledger.pay', params });
  };

  return (
    <div class="pay">
      <h3>Pay</h3>
      {content && (
        <div
          key={step.name}
          ref={panel}
          class="panel"
          data-step={step.name}
          role="group"
          tabIndex={-1}
          aria-labelledby="step"
          aria-describedby="step-text"
        >
          <h4 id="step">{content.title}</h4>
          <div id="step-text">{content.body}</div>
          <div class="buttons">
            {Object.entries(content.buttons ?? {}).map(([label, run]) => (
              <button
                type="button"
                key={label}
                class={label === SIGN ? 'main' : undefined}
                aria-disabled={isBusy || undefined}
                onClick={run}
              >
                {label}
              </button>
            ))}
          </div>
        </div>
      )}
      <form
        ref={form}
        class="fields"
        hidden={!canBegin(paying)}
        autocomplete="off"
        onSubmit={submit}
      >
        <label>
          To
          <input
            name="to"
            list="payees"
            placeholder="name or DID"
            autocapitalize="none"
            spellcheck={false}
            required
          />
        </label>
        <datalist id="payees">
          {node.people.items.map(
            ({ name }) => name !== node.name && <option key={name} value={name} />,
          )}
        </datalist>
        <label>
          <span>
            Amount in <bdi>{unit}</bdi>
          </span>
          <input name="amount" inputMode="decimal" required />
        </label>
        <label class="wide">
          Memo (optional, and not private)
          <input name="memo" dir="auto" />
        </label>
        <div class="buttons wide">
          <button class="main" aria-disabled={isBusy || undefined}>
            Review payment
          </button>
        </div>
      </form>
    </div>
  );
};

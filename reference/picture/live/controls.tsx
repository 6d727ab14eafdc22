/** The controls with which a visitor of the demo or of the playground pays, partitions the network and heals it. */
import { useState } from 'preact/hooks';
import { Buttons } from '../page/buttons.tsx';
import { capital } from '../sentences.ts';
import { useCooldown } from './cooldown.ts';
import type { Act, Overview } from './scene.ts';
import { isCutting, namesOf } from './sides.ts';
import type { SceneSource } from './source.ts';

interface ControlsProps {
  readonly nodes: readonly Overview[];
  readonly unit: string;
  readonly act: SceneSource['act'];
}

export const Controls = ({ nodes, unit, act }: ControlsProps) => {
  const names = namesOf(nodes);
  const [[from, to], setPair] = useState([names[0]!, names.at(-1)!] as const);
  const [amount, setAmount] = useState('2');
  const [{ done, refusal }, setResult] = useState<{ done?: string; refusal?: string }>({});
  /** The last payment, as the status will report it, until its answer comes. */
  const [awaited, setAwaited] = useState<string>();
  const cooldown = useCooldown();
  const isCut = nodes.some(isCutting);

  /** Performs an act. If it succeeds, a screen reader announces `words`. */
  const run = (asked: Act, words = ''): Promise<void> => {
    setResult({});
    return act(asked).then(
      (acted) =>
        setResult(acted.ok ? { done: words } : { refusal: `${capital(acted.reason, names)}.` }),
      () =>
        setResult({ refusal: 'There was no answer. Look at the payments before you try again.' }),
    );
  };

  const payment = `${from} paid ${to} ${amount} ${unit}.`;
  /** A second press does not repeat a payment, neither during the cooldown nor while a slow node has not answered. */
  const pay = async (): Promise<void> => {
    cooldown.start();
    if (awaited === payment) return;
    setAwaited(payment);
    await run({ act: 'pay', from, to, amount: amount.trim() }, payment);
    setAwaited((last) => (last === payment ? undefined : last));
  };
  const choice = (label: string, value: string, choose: (name: string) => void) => (
    <select
      aria-label={label}
      value={value}
      onInput={({ currentTarget }) => choose(currentTarget.value)}
    >
      {[...new Set([...names, value])].map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );

  return (
    <section class="controls" aria-label="Pay, cut and heal">
      <form
        class="buttons"
        {...cooldown.handlers}
        onSubmit={(event) => {
          event.preventDefault();
          void pay();
        }}
      >
        {/* Nobody can pay themselves, so the same name on both sides swaps the two. */}
        {choice('Who pays', from, (name) => setPair([name, name === to ? from : to]))}
        <span>pays</span>
        {choice('Who is paid', to, (name) => setPair([name === from ? to : from, name]))}
        <input
          aria-label={`Amount in ${unit}`}
          inputMode="decimal"
          maxLength={24}
          value={amount}
          onInput={({ currentTarget }) => setAmount(currentTarget.value)}
        />
        <span class="unit">{unit}</span>
        <button class="main" aria-disabled={cooldown.isActive || awaited === payment || undefined}>
          Pay
        </button>
      </form>
      <Buttons
        actions={[
          {
            label: 'Cut in two',
            off: isCut,
            run: () => void run({ act: 'cut', side: names.slice(Math.ceil(names.length / 2)) }),
          },
          { label: 'Heal', off: !isCut, run: () => void run({ act: 'heal' }) },
        ]}
      />
      <span class="spoken" role="status">
        {done}
      </span>
      <p role="alert">{refusal}</p>
    </section>
  );
};

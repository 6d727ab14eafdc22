/**
 * The live page, which shows running nodes to people: as the page of a node, of the demo and of the playground. It
 * draws the scenes (the nodes' current data) that it gets from a source. Names and memos are untrusted, so every part
 * shows them only as text nodes.
 *
 *   scene.ts       the data;  source.ts   how the page gets it
 *   cooldown.ts    makes buttons ignore a repeated press
 *   sides.ts       which nodes reach each other;  wires.ts   links, and what they carried
 *   attention.tsx, people.tsx, network.tsx, layers.tsx, payments.tsx, details.tsx, controls.tsx   one section each
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Choice } from '../page/buttons.tsx';
import { lookOf, type Look } from '../page/look.ts';
import { Attention } from './attention.tsx';
import { Controls } from './controls.tsx';
import { Details } from './details.tsx';
import { Layers } from './layers.tsx';
import { Network } from './network.tsx';
import { Time } from './parts.tsx';
import { Payments } from './payments.tsx';
import { People } from './people.tsx';
import type { Overview, OwnAccount, Wish } from './scene.ts';
import { headlineOf, namesOf, sidesOf } from './sides.ts';
import { useScene, type SceneSource } from './source.ts';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './live.css';

interface LiveProps {
  readonly source: SceneSource;
  /** A text above the heading. */
  readonly introduction?: string;
  /** What to do if the source does not answer. */
  readonly advice: ComponentChildren;
  /** Draws the account of a scene that has one, and what needs attention. */
  readonly member?: (node: Overview, account: OwnAccount, unit: string) => ComponentChildren;
  /** The content below the sections. The default is the details of the nodes. */
  readonly children?: ComponentChildren;
}

/** Among many people, a colour follows from the name alone, so that a search does not change it. */
const lookAmong = ({ people, peopleCount }: Overview): Look => {
  const look = lookOf(namesOf(people.items), false);
  if (peopleCount <= 7) return look;
  const hueOf = (name: string): string =>
    `hue${Array.from(name).reduce((sum, letter) => sum + letter.codePointAt(0)!, 0) % 7}`;
  return { ...look, hueOf, initialOf: () => '' };
};

/**
 * Announces each new headline to a screen reader. Without a headline it keeps the last one, so nothing is announced.
 */
const Announcement = ({ headline }: { readonly headline: string | undefined }) => {
  const last = useRef('');
  last.current = headline ?? last.current;
  return (
    <p class="spoken" role="status">
      {last.current}
    </p>
  );
};

export const Live = ({ source, introduction, advice, member, children }: LiveProps) => {
  const [wish, setWish] = useState<Wish>({});
  const { scene, failedAtMs } = useScene(source, wish);
  const [node] = scene?.nodes ?? [];
  useEffect(() => {
    if (node && !children)
      document.title = `${scene?.canAct ? 'Demo' : node.name}, ${node.network}`;
  }, [node?.name, node?.network]);

  const trouble = (
    <div role="alert">
      {failedAtMs !== undefined && (
        <section class="attention" data-stale>
          <p>
            <b>
              There is no answer since <Time atMs={failedAtMs} />.
            </b>{' '}
            {scene && 'The page shows the last known state, and tries again.'}
          </p>
          {advice}
        </section>
      )}
    </div>
  );
  if (!scene || !node)
    return (
      <main id="_main" class="live">
        {failedAtMs === undefined ? <p>Loading.</p> : trouble}
      </main>
    );

  const { nodes, canAct, account } = scene;
  const { currencies, currency } = node;
  const { tone, title, text } = headlineOf(nodes);
  const chosen = currencies.findIndex(({ code }) => code === currency);
  const shared = { nodes, unit: currencies[chosen]?.unit ?? currency, look: lookAmong(node) };
  return (
    <main id="_main" class="live" data-stale={failedAtMs !== undefined || undefined}>
      {introduction !== undefined && <p class="introduction">{introduction}</p>}
      <header>
        <h1 data-tone={tone}>{title}</h1>
        <p>{text}</p>
      </header>
      <Announcement headline={nodes.length === 1 ? text : tone === 'plain' ? undefined : title} />
      {canAct && <Controls {...shared} act={(act) => source.act(act)} />}
      {trouble}
      {currencies.length > 1 && (
        <Choice
          label="Currency"
          options={currencies.map(({ unit }) => unit)}
          chosen={chosen}
          choose={(place) => setWish({ ...wish, currency: currencies[place]!.code })}
        />
      )}
      {account && member?.(node, account, shared.unit)}
      <div class="sections">
        <People {...shared} sides={sidesOf(nodes)} find={(find) => setWish({ ...wish, find })} />
        <div class="beside">
          <Network {...shared} />
          {/* The notices stand below the picture, so that it does not move when a visitor's act causes one. */}
          {canAct && <Attention nodes={nodes} />}
          <Layers nodes={nodes} />
        </div>
        <Payments {...shared} />
      </div>
      {children ?? <Details nodes={nodes} show={(details) => setWish({ ...wish, details })} />}
    </main>
  );
};

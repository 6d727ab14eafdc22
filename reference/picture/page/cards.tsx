/** Draws a card for each node above its lane on the page of a run, with the node's state at the chosen moment. */
import type { Moments, NodeState } from '../moments.ts';
import type { Entry } from '../recording.ts';
import { listed } from '../sentences.ts';
import { Buttons, type ButtonAction } from './buttons.tsx';
import type { Layout } from './layout.ts';
import { lookOf, type Look } from './look.ts';
import { NodeCard } from './protocol/node.tsx';
import { ServerCard } from './replicas/server.tsx';
import { authorsOf, compactSlot, countOf, slotsOf, topsOf, type Slot } from './slots.ts';
import { cutFrom } from './trouble.tsx';

interface CardsProps {
  readonly all: Moments;
  readonly at: number;
  readonly layout: Layout;
  readonly ofNode?: ((name: string) => readonly ButtonAction[]) | undefined;
}

/** With more authors than this, a card has one slot for each. */
const ROWS_MAX = 5;
/** With more authors than this, a card only counts entries. */
const AUTHORS_MAX = 8;
const SLOT_PX = 26;
/** In narrower lanes everything in a card is small. */
const NARROW_PX = 60;

/** Converts pixels to a length that grows with the font size, as the drawing does. */
const inLetters = (px: number): string => `${px / 16}rem`;

export const Cards = ({ all, at, layout, ofNode }: CardsProps) => {
  const { recording, bad } = all;
  const { nodes } = all.moments[at]!;
  const { lanes, betweenPx, isCompact } = layout;
  const about = bad !== undefined && at >= bad ? recording.finding?.about : undefined;
  const authors = authorsOf(all);
  const tops = topsOf(nodes);
  const look = lookOf(recording.names, isCompact);
  const cardPx = Math.min(250, betweenPx - (betweenPx < NARROW_PX ? 3 : 8));
  // A slot needs a name or an initial, because a colour alone does not identify the author.
  const areNamed = betweenPx >= NARROW_PX || authors.every((author) => look.initialOf(author));
  const areMany = authors.length > AUTHORS_MAX || !areNamed;
  const hasBooks = all.moments.at(-1)!.nodes.some(({ claimed }) => claimed?.balances);
  const places = new Map(recording.names.map((name, place) => [name, place]));
  return (
    <div
      class="cards"
      data-compact={isCompact || undefined}
      data-narrow={betweenPx < NARROW_PX || undefined}
      style={{ gridTemplateColumns: `repeat(${lanes.length}, ${inLetters(betweenPx)})` }}
    >
      {lanes.map(({ name }) => {
        const node = nodes[places.get(name)!]!;
        const wrong = about?.node === name ? about.entry : undefined;
        const given = { node, authors, tops, wrong, look };
        return (
          <section
            key={name}
            class="card"
            style={{ width: inLetters(cardPx) }}
            data-wrong={about?.node === name || undefined}
            data-stopped={!node.runs || undefined}
            aria-label={name}
          >
            <h3>
              <span>{name}</span> <Condition node={node} all={all} isShort={cardPx < 190} />
            </h3>
            {node.card ? (
              <NodeCard all={all} node={node} />
            ) : node.replica ? (
              <ServerCard replica={node.replica} />
            ) : areMany ? (
              <Total {...given} />
            ) : isCompact || authors.length > ROWS_MAX ? (
              <CompactRows {...given} />
            ) : (
              <Rows {...given} slotsMax={Math.max(2, Math.floor((cardPx - 58) / SLOT_PX))} />
            )}
            {hasBooks && !isCompact && (
              <Balances node={node} names={cardPx < 190 ? [name] : recording.names} />
            )}
            {ofNode && <Buttons actions={ofNode(name)} />}
          </section>
        );
      })}
    </div>
  );
};

interface RowsProps {
  readonly node: NodeState;
  readonly authors: readonly string[];
  readonly tops: ReadonlyMap<string, number>;
  readonly wrong: Entry | undefined;
  readonly look: Look;
}

const Rows = ({
  node,
  authors,
  tops,
  wrong,
  look,
  slotsMax,
}: RowsProps & { readonly slotsMax: number }) =>
  authors.map((author) => (
    <div class={`entries ${look.hueOf(author)}`} key={author}>
      <span class="author">{author}</span>
      {slotsOf(node, author, tops.get(author) ?? 0, slotsMax, wrong).map((slot) => (
        <SlotBlock key={slot.text} {...slot} />
      ))}
    </div>
  ));

const CompactRows = ({ node, authors, tops, wrong, look }: RowsProps) => (
  <div class="entries wrapped">
    {authors.map((author) => {
      const { text, as } = compactSlot(node, author, tops.get(author) ?? 0, wrong);
      return (
        <span key={author} class={look.hueOf(author)} title={`${author} ${text}`}>
          <SlotBlock text={`${look.initialOf(author) || author} ${text}`} as={as} />
        </span>
      );
    })}
  </div>
);

/** How many entries a node holds, and the one that is wrong. */
const Total = ({ node, tops, wrong, look }: RowsProps) => {
  const count = countOf(node);
  const all = [...tops.values()].reduce((sum, top) => sum + top, 0);
  return (
    <div class="entries total">
      <span class="words">{count < all ? `${count}/${all}` : count}</span>
      {wrong !== undefined && <SlotBlock text={look.textOf(wrong)} as="wrong" />}
    </div>
  );
};

const SPOKEN: { readonly [as in Slot['as']]: string } = {
  held: '',
  waiting: ' waits',
  empty: ' is missing',
  behind: ' of more',
  aside: ' does not count',
  wrong: ' is wrong',
};

/** One slot, with its state in words for a screen reader. */
export const SlotBlock = ({ text, as }: Slot) => (
  <span class="slot" data-as={as}>
    {text}
    <span class="spoken">{SPOKEN[as]}</span>
  </span>
);

interface BalancesProps {
  readonly node: NodeState;
  readonly names: readonly string[];
}

/** The balances of these people in the node's ledger. */
const Balances = ({ node: { claimed }, names }: BalancesProps) => {
  const balances = new Map(Object.entries(claimed?.balances ?? {}));
  const signed = (amount = 0): string => {
    if (amount === 0) return '0';
    return amount < 0 ? `−${-amount}` : `+${amount}`;
  };
  return (
    <p class="balances">
      {names.map((name) => `${name} ${signed(balances.get(name))}`).join(', ')}
    </p>
  );
};

/** Whether a node runs, and from whom it is cut off. */
const Condition = ({
  node,
  all,
  isShort,
}: {
  readonly node: NodeState;
  readonly all: Moments;
  readonly isShort: boolean;
}) => {
  if (!node.runs) return <small>stopped</small>;
  const others = cutFrom(node, all.recording);
  if (others.length === 0) return null;
  if (node.replica && others.length === all.recording.names.length - 1)
    return <small>cut off</small>;
  if (node.replica && isShort && others.length > 1) return <small>{others.length} cuts</small>;
  const short = others.length > 1 ? `${others.length} links` : others[0];
  return <small>{isShort ? `cut: ${short}` : `cut off from ${listed(others, 3)}`}</small>;
};

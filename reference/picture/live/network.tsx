/**
 * The section "Network" of the live page, which draws the nodes and their links. A few nodes are cards on a circle, and
 * more nodes are a list. A block travels along a link only if a node has reported that the link carried a record.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import { Blocks } from '../page/blocks.tsx';
import { SlotBlock } from '../page/cards.tsx';
import { lookOf, type Look } from '../page/look.ts';
import type { Link, Overview } from './scene.ts';
import { namesOf } from './sides.ts';
import { placesOf, travelsOf, wiresOf, type Position, type Travel, type Wire } from './wires.ts';

interface NetworkProps {
  readonly nodes: readonly Overview[];
  readonly look: Look;
}

const CIRCLE_MAX = 7;
/** With more broken links, a cross has no room for its word. */
const WORDS_MAX = 2;
/** At most this many blocks travel at one time. */
const TRAVELS_MAX = 48;

const WORDS: { readonly [state in Link['state']]: string } = {
  open: 'linked',
  cut: 'cut',
  lost: 'lost',
};

export const Network = ({ nodes, look }: NetworkProps) => {
  const wires = wiresOf(nodes);
  const names = [...new Set([...namesOf(nodes), ...wires.flatMap(({ ends }) => ends)])].sort();
  return (
    <section class="network" aria-labelledby="network">
      <h2 id="network">Network</h2>
      {names.length > CIRCLE_MAX ? (
        <List node={nodes[0]!} look={look} />
      ) : (
        <>
          <Circle {...{ nodes, names, wires, look }} />
          <ul class="spoken">
            {wires.map(({ ends, state }) => (
              <li key={ends.join(' ')}>{`${ends.join(' and ')}: ${WORDS[state]}`}</li>
            ))}
          </ul>
          {/* Whole names have no room in a card. */}
          {nodes.length === 1 && <Held name={nodes[0]!.name} {...{ nodes, look }} />}
          <Legend nodes={nodes} look={look} />
        </>
      )}
    </section>
  );
};

/** The blocks that are on their way, each with a key, and the function that removes one when it has arrived. */
const useTravels = (nodes: readonly Overview[]) => {
  const [travels, setTravels] = useState<readonly (Travel & { readonly key: number })[]>([]);
  const last = useRef({ nodes, key: 0 });
  useEffect(() => {
    const fresh = travelsOf(last.current.nodes, nodes).map((travel) => ({
      ...travel,
      key: last.current.key++,
    }));
    last.current.nodes = nodes;
    if (fresh.length > 0) setTravels((was) => [...was, ...fresh].slice(-TRAVELS_MAX));
  }, [nodes]);
  const arrive = (key: number): void => setTravels((was) => was.filter((it) => it.key !== key));
  return { travels, arrive };
};

interface CircleProps extends NetworkProps {
  readonly names: readonly string[];
  readonly wires: readonly Wire[];
}

const styleAt = ({ x, y }: Position) => ({ left: `${x}%`, top: `${y}%` });

const Circle = ({ nodes, names, wires, look }: CircleProps) => {
  const { travels, arrive } = useTravels(nodes);
  const places = placesOf(names.length);
  const placeOf = (name: string): Position => places[names.indexOf(name)] ?? { x: 50, y: 50 };
  // With many nodes, each one passes an entry on, so the blocks get short labels: `a1`.
  const short = { ...look, textOf: lookOf(names, names.length > 3).textOf };
  const broken = wires.filter(({ state }) => state !== 'open');
  return (
    <div class="circle" data-count={names.length}>
      <svg aria-hidden="true">
        {wires.map(({ ends, state }) => {
          const [a, b] = [placeOf(ends[0]), placeOf(ends[1])];
          const line = { x1: `${a.x}%`, y1: `${a.y}%`, x2: `${b.x}%`, y2: `${b.y}%` };
          return <line key={ends.join(' ')} {...line} data-state={state} />;
        })}
      </svg>
      {broken.map(({ ends, state }) => {
        const [a, b] = [placeOf(ends[0]), placeOf(ends[1])];
        const style = styleAt({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
        return (
          <span key={ends.join(' ')} class="break" style={style} aria-hidden="true">
            ×{broken.length <= WORDS_MAX && <small>{WORDS[state]}</small>}
          </span>
        );
      })}
      {travels.map(({ key, from, to, last, count }) => {
        const { x, y } = placeOf(from);
        const style = { ...styleAt(placeOf(to)), '--x': `${x}%`, '--y': `${y}%` };
        return (
          <span
            key={key}
            class="travel"
            data-back={from > to || undefined}
            style={style}
            aria-hidden="true"
            onAnimationEnd={() => arrive(key)}
          >
            <Blocks entries={[last]} as="held" look={short} maxPx={0} />
            {count > 1 && <small>+{count - 1}</small>}
          </span>
        );
      })}
      {names.map((name) => (
        <div key={name} class="card" style={styleAt(placeOf(name))}>
          <h3 title={name}>{name}</h3>
          {nodes.length > 1 ? (
            <Held {...{ name, nodes, look }} />
          ) : (
            name === nodes[0]!.name && <small>this node</small>
          )}
        </div>
      ))}
    </div>
  );
};

/** The highest number of each author on any node, by name. */
const topsOf = (nodes: readonly Overview[]): readonly (readonly [string, number])[] => {
  const tops = new Map<string, number>();
  for (const [author, count] of nodes.flatMap(({ clock }) => Object.entries(clock))) {
    tops.set(author, Math.max(count, tops.get(author) ?? 0));
  }
  return [...tops].sort(([a], [b]) => (a < b ? -1 : 1));
};

const slotText = (look: Look, author: string, count: number): string =>
  `${look.initialOf(author) || author} ${count}`;

/** The version vector of a node that reports one. */
const Held = ({ name, nodes, look }: NetworkProps & { readonly name: string }) => {
  const node = nodes.find((each) => each.name === name);
  if (!node) return null;
  const clock = new Map(Object.entries(node.clock));
  return (
    <div class="entries wrapped">
      {nodes.length === 1 && clock.size > 0 && <span>This node holds&nbsp;</span>}
      {topsOf(nodes).map(([author, top]) => {
        const count = clock.get(author) ?? 0;
        return (
          <span key={author} class={look.hueOf(author)} title={`${author} ${count}`}>
            <SlotBlock text={slotText(look, author, count)} as={count < top ? 'behind' : 'held'} />
          </span>
        );
      })}
    </div>
  );
};

const Legend = ({ nodes, look }: NetworkProps) => {
  const [example] = topsOf(nodes);
  return (
    <p class="legend">
      {example &&
        `“${slotText(look, ...example)}” means that the node holds the records of ${example[0]} up to number ${example[1]}. `}
      {nodes.length === 1
        ? 'A node knows only its own links.'
        : 'A slot without colour means that another node holds more.'}
    </p>
  );
};

const List = ({ node: { links }, look }: { readonly node: Overview; readonly look: Look }) => (
  <>
    <ul class="peers" tabIndex={0} aria-label="Links of this node">
      {links.items.map(({ name, state, received: { last } }) => (
        <li key={name} data-state={state}>
          <b>{name}</b> <span>{WORDS[state]}</span>{' '}
          {last !== undefined && <Blocks entries={[last]} as="held" look={look} maxPx={0} />}
        </li>
      ))}
    </ul>
    <p class="legend">
      A block is the last entry that came over the link.
      {links.count > links.items.length &&
        ` These are ${links.items.length} of ${links.count} links.`}
    </p>
  </>
);

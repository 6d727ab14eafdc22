/**
 * The section "Needs attention" of the live page: the most urgent notice with its command, and the others after a
 * click.
 */
import { Command } from './parts.tsx';
import type { Notice, Overview } from './scene.ts';
import { isCutting } from './sides.ts';

/** With several nodes, each notice names its node. A node that has cut its links is the cause, so it comes first. */
const noticesOf = (nodes: readonly Overview[]): readonly Notice[] =>
  nodes
    .toSorted((a, b) => Number(isCutting(b)) - Number(isCutting(a)))
    .flatMap(({ name, attention }) =>
      attention.map((each) =>
        nodes.length > 1 ? { ...each, text: `${name}: ${each.text}` } : each,
      ),
    );

const Item = ({ text, command }: Notice) => (
  <div class="notice">
    <p>{text}</p>
    {command !== undefined && <Command text={command} />}
  </div>
);

export const Attention = ({ nodes }: { readonly nodes: readonly Overview[] }) => {
  const [first, ...others] = noticesOf(nodes);
  return (
    <div aria-live="polite">
      {first && (
        <section class="attention" aria-label="Needs attention">
          <Item {...first} />
          {others.length > 0 && (
            <details>
              <summary>{others.length} more</summary>
              {others.map((notice) => (
                <Item key={notice.text} {...notice} />
              ))}
            </details>
          )}
        </section>
      )}
    </div>
  );
};

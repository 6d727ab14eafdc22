/** The buttons of the `play` page that cut and restore the connection between two nodes. */
import type { NodeState } from '#reference/picture/moments.ts';

interface LinksProps {
  readonly nodes: readonly NodeState[];
  readonly act: (step: string) => void;
}

export const Links = ({ nodes, act }: LinksProps) => (
  <div class="links" role="group" aria-label="Links">
    {nodes.flatMap((left, index) =>
      nodes.slice(index + 1).map((right) => {
        const pair = `${left.name} ${right.name}`;
        const isCut = left.cutFrom.includes(right.name);
        const [verb, word] = isCut ? ['mend', 'Mend'] : ['cut', 'Cut'];
        return (
          <button
            type="button"
            key={pair}
            data-cut={isCut || undefined}
            aria-label={`${word} the connection between ${left.name} and ${right.name}`}
            onClick={() => act(`${verb} ${pair}`)}
          >
            <span>
              {left.name} {isCut ? '//' : '–'} {right.name}
            </span>
            <small>{word}</small>
          </button>
        );
      }),
    )}
  </div>
);

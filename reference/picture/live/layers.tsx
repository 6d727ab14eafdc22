/**
 * The section of the live page that lists which layers of each node the learner wrote. It is left out if all nodes run
 * only the reference.
 */
import type { Overview } from './scene.ts';

interface RowProps {
  readonly label: string;
  readonly names: readonly string[] | undefined;
  readonly isOwn?: boolean;
}

const Row = ({ label, names = [], isOwn }: RowProps) => (
  <>
    <dt>{label}</dt>
    <dd class={isOwn && names.length > 0 ? 'own' : undefined}>{names.join(', ') || 'none'}</dd>
  </>
);

export const Layers = ({ nodes }: { readonly nodes: readonly Overview[] }) => {
  if (!nodes.some(({ layers }) => layers)) return null;
  if (nodes.length === 1) {
    const { yours, reference } = nodes[0]!.layers!;
    return (
      <section class="layers">
        <h2>Layers</h2>
        <dl>
          <Row label="yours" names={yours} isOwn />
          <Row label="reference" names={reference} />
        </dl>
      </section>
    );
  }
  return (
    <section class="layers">
      <h2>Your layers in each node</h2>
      <dl>
        {nodes.map(({ name, layers }) => (
          <Row key={name} label={name} names={layers?.yours} isOwn />
        ))}
      </dl>
      <p class="legend">All other layers are the reference’s.</p>
    </section>
  );
};

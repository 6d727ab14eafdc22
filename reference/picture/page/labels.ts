/** Pure functions that make the label on the arrow of a gossip message: blocks for entries, or a few words. */
import type { NodeState } from '../moments.ts';
import type { Entry, Said } from '../recording.ts';
import { listed } from '../sentences.ts';

export interface Label {
  /** Entries that the message contains. */
  readonly blocks: readonly Entry[];
  /** Entries that it asks for. */
  readonly asked: readonly string[];
  readonly words?: string;
}

export const labelOf = (said: Said, receiver: NodeState | undefined): Label => {
  const { type, entries, ids, ranges = [], otherwise, label } = said;
  if (label !== undefined) return { blocks: [], asked: [], words: label };
  if (entries.length > 0) return { blocks: entries, asked: [] };
  if (type === 'digest') return { blocks: [], asked: [], words: newsIn(said, receiver) };
  if (type === 'pull-request') {
    const one = ranges.map((range) => range.replace(/\b(\d+)\.\.\1$/, '$1'));
    const words = one.length > 0 ? `${listed(one, 3)}?` : (otherwise ?? 'anything new?');
    return { blocks: [], asked: [], words };
  }
  if (type === 'response') return { blocks: [], asked: [], words: `lacks ${listed(ids, 3)}` };
  if (ids.length > 0) return { blocks: [], asked: ids.map((id) => `${id}?`) };
  return { blocks: [], asked: [], words: otherwise ?? 'no entries' };
};

/** The label of a digest: the counters in which it differs from what its receiver holds. */
const newsIn = ({ clock = {} }: Said, receiver: NodeState | undefined): string => {
  const rows = new Map(receiver?.rows.map(({ author, upTo }) => [author, upTo]));
  const names = [...new Set([...rows.keys(), ...Object.keys(clock)])];
  const claimed = (name: string): number => (Object.hasOwn(clock, name) ? clock[name]! : 0);
  const others = names.filter((name) => claimed(name) !== (rows.get(name) ?? 0));
  if (others.length === 0) return 'has the same';
  const news = others.map((name) =>
    claimed(name) > 0 ? `${name} ${claimed(name)}` : `no ${name}`,
  );
  return `has ${listed(news, 3)}`;
};

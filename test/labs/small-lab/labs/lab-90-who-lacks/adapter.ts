/** The learner's function decides what is asked for; the rest of reconciliation is the plain one. */
import type { Did } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import type { Adapter } from '#checkpoint';
import { create } from '#reference/layers/reconciliation/plain.ts';
import type { lacking } from './reference.ts';

export const adapter: Adapter = (parts) => {
  const lackingIn = (knowledge: Knowledge, { clock }: Summary) => {
    const claimed = new Map(Object.entries(clock)) as unknown as ReadonlyMap<Did, number>;
    return (parts['lacking']!['lacking'] as typeof lacking)(knowledge.clock(), claimed);
  };
  return {
    reconciliation(options) {
      const plain = create(options);
      return {
        ...plain,
        compare: (knowledge, digest) => ({
          ...plain.compare(knowledge, digest),
          behind: lackingIn(knowledge, digest).length > 0,
        }),
        request: (knowledge, digest) => ({
          topic: knowledge.topic,
          ranges: lackingIn(knowledge, digest),
        }),
      };
    },
  };
};

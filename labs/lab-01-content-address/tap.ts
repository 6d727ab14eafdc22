/**
 * Records what the learner's `nameOf` computes for the signed records that their node verifies. This tap is part of lab
 * 01's graft (a run of the learner's code in a real node). It runs inside that node, and reports to `story.ts`.
 */
import type { Tap } from '../harness/graft/tap.ts';
import { contentOf } from './parts.ts';

/** The last call of `nameOf` for a signed record. */
export interface Report {
  /** The string that it hashed. */
  readonly text?: string;
  readonly id?: string;
  /** What `canonical` gives for the content of that record. */
  readonly form?: string;
  /** Whether `read` accepts that form. */
  readonly isRead?: boolean;
}

export const createTap = (): Tap<Report> => {
  let last: Report = {};
  return {
    parts(parts) {
      const own = contentOf(parts);
      const nameOf: typeof own.nameOf = (record, sha256) => {
        if (!('id' in record && 'signature' in record)) return own.nameOf(record, sha256);
        const { id: _id, signature: _signature, ...content } = record;
        let text = '';
        const id = own.nameOf(record, (given) => sha256((text = given)));
        const form = String(own.canonical(content));
        last = { text, id: String(id), form, isRead: own.read(form) !== undefined };
        return id;
      };
      return { ...parts, content: { ...own, nameOf } };
    },
    answer: () => last,
  };
};

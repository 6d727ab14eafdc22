/**
 * Draws the picture for check 09.5 of lab 09 (merge and quarantine): one batch among the entries of the node, and the
 * lists of the merge report in which each entry appears.
 */
import { entryGraph, truncated } from '#labs/harness/checks/entry-graph.ts';
import type { Picture } from '#labs/pictures.ts';
import {
  heldBefore,
  judgeReports,
  LISTS,
  RULES,
  type Delivery,
  type Observed,
} from '../checks/merging.ts';
import { ARROWS, boxesOf, forkAt, idsText } from './entries.ts';

export const mergePicture: Picture<Delivery, readonly Observed[]> = {
  draw(delivery, observed, finding) {
    const { batches, rule } = delivery;
    const located = finding && judgeReports(delivery, observed);
    const step = located?.step ?? batches.length - 1;
    const { report, twice } = observed[step]!;
    const [held, entries] = [heldBefore(delivery, step), heldBefore(delivery, step + 1)];
    const [before, after] = [RULES[rule](held), RULES[rule](entries)];
    const boxes = boxesOf(entries, located, ({ id }) => {
      const [isHeld, isInBatch] = [held, batches[step]!].map((list) =>
        list.some((entry) => entry.id === id),
      );
      const lists = LISTS.flatMap((list) =>
        report[list].filter((each) => each === id).map(() => list),
      );
      return {
        lines: [
          !isHeld ? 'new in the batch' : isInBatch ? 'held, and in the batch' : 'held',
          ...(isHeld ? [before.has(id) ? 'counted before' : 'did not count before'] : []),
          ...(id === twice ? ['standing() got it twice'] : []),
          truncated(`report: ${lists.join(', ') || 'in no list'}`, 60),
        ],
        tone: after.has(id) ? 'good' : 'off',
      };
    });
    return [
      entryGraph({
        title: `The merge report of batch ${step + 1}`,
        arrows: ARROWS,
        caption: `merge() gets the rule that ${rule}. "held" entries came in earlier batches.${idsText(delivery)}`,
        legend: { good: 'counts after the batch by that rule', off: 'does not count by that rule' },
        boxes,
        focus: forkAt(entries, located?.entry),
        finding,
      }),
    ];
  },
  example: (inputs) => inputs[3]!,
};

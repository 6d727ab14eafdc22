/** An exam question for lab 18 (CRDTs): the student merges two counters, and two sets without tombstones. */
import { traceCheck } from '#labs/lab-18-crdts/checks/trace.ts';
import type { SetState, Trace, TraceQuestion, Vector } from '#labs/lab-18-crdts/given.ts';
import { COUNTER } from '#labs/lab-18-crdts/reference/counter.ts';
import { SET } from '#labs/lab-18-crdts/reference/set.ts';
import { chip, drawerOf, signed, table, timeline } from '../template.ts';
import type { Drawer, Template, ValueOf } from '../template.ts';

const NAMES = ['ann', 'ben', 'cleo'];
const REPLICAS = NAMES.slice(0, 2);

const vectorText = (vector: Vector, names = NAMES): string =>
  `(${names.map((name) => vector[name] ?? 0).join(', ')})`;

const tagsText = ({ live }: SetState, writer: string): string =>
  Object.keys(live)
    .filter((tag) => tag.startsWith(writer))
    .sort()
    .map((tag) => `${tag} ${live[tag]}`)
    .join(', ') || 'no tag';

const template: Template<TraceQuestion, ValueOf<Trace>> = {
  check: traceCheck,
  pose({ counters, sets }, { count }) {
    const counter = COUNTER.merge(...counters);
    const set = SET.merge(...sets);
    const items = { ...sets[0].live, ...sets[1].live };
    return {
      title: 'Merging states',
      minutes: 7,
      paragraphs: [
        'ann and ben each have a replica of a PN-counter, and a replica of an OR-set. The counter’s vectors have an entry for ann, ben and cleo.',
        'The set has no tombstones. Its vector “seen” counts the adds of ann and of ben that a replica has seen. The table has the live tags, each with its item.',
      ],
      figure: table(
        ['', ...REPLICAS.map((name) => `at ${name}`)],
        [
          ['plus', ...counters.map(({ plus }) => vectorText(plus))],
          ['minus', ...counters.map(({ minus }) => vectorText(minus))],
          ['seen', ...sets.map(({ seen }) => vectorText(seen, REPLICAS))],
          ...REPLICAS.map((writer) => [
            `tags by ${writer}`,
            ...sets.map((each) => tagsText(each, writer)),
          ]),
        ],
      ),
      parts: [
        {
          ask: 'Merge the two counters.',
          points: 3,
          columns: ['plus', 'minus', 'what a read returns'],
          answer: [[vectorText(counter.plus), vectorText(counter.minus), signed(count)]],
          marking: '1 point for each correct column.',
        },
        {
          ask: 'Merge the two sets. Which tags are live afterwards? Write each with its item.',
          points: 3,
          columns: REPLICAS.map((writer) => `tags that ${writer} has created`),
          answer: [REPLICAS.map((writer) => tagsText(set, writer))],
          marking: '1½ points for each correct column.',
        },
      ],
      run: timeline(
        'A tag that a replica has seen, but does not have, was removed.',
        REPLICAS.map((name) => `at ${name}`),
        Object.keys(items)
          .sort()
          .map((tag) => ({
            text: `${tag} ${items[tag]}`,
            states: sets.map(({ live }) => {
              if (tag in live) return chip('live');
              return tag in set.live ? chip('not seen yet') : chip('removed', true);
            }),
          })),
      ),
    };
  },
};

export const merge: Drawer = drawerOf(template);

/** A comparison for people: the version vectors of each topic, and below them the findings. */
import chalk from 'chalk';
import stringWidth from 'string-width';
import { listed } from '#reference/picture/sentences.ts';
import { counted } from '#reference/terminal/text.ts';
import type { ResultOf } from '../methods.ts';
import { brief } from '../phrases.ts';
import { ageText } from './lags.ts';

type Comparison = ResultOf<'network.compare'>;
type TopicVectors = Comparison['topics'][number];
type Vector = TopicVectors['vectors'][number];
type Finding = Comparison['findings'][number];

/** Without `all`, no list has more items. */
const ITEMS_MAX = 6;

export interface Layout {
  readonly isWhole: boolean;
  readonly columns: number;
}

/** Words in lines of at most `columns`. A word may have spaces, such as `ann 3,`. */
const filled = (
  first: string,
  words: readonly string[],
  indent: number,
  columns: number,
): string[] => {
  const lines = [first];
  for (const word of words) {
    const longer = `${lines.at(-1)!} ${word}`;
    if (stringWidth(longer) <= columns) lines[lines.length - 1] = longer;
    else lines.push(`${' '.repeat(indent)}${word}`);
  }
  return lines.map((line) => line.trimEnd());
};

const countsOf = ({ clock }: Vector): ReadonlyMap<string, number> =>
  new Map(clock.map(({ name, count }) => [name, count]));

/** All authors, those first whose counters differ, and how many those are. */
const authorsOf = (vectors: readonly Vector[]): { names: readonly string[]; differing: number } => {
  const counts = vectors.map(countsOf);
  const differs = (name: string): boolean =>
    counts.some(
      (each, row) =>
        each.get(name) !== counts[0]!.get(name) && (each.has(name) || !vectors[row]!.isPartial),
    );
  const names = [...new Set(counts.flatMap((each) => [...each.keys()]))].sort();
  const differing = new Set(names.filter(differs));
  return {
    names: [...differing, ...names.filter((name) => !differing.has(name))],
    differing: differing.size,
  };
};

const vectorLines = ({ topic, opener, vectors }: TopicVectors, layout: Layout): string[] => {
  const { names, differing } = authorsOf(vectors);
  const shown = (layout.isWhole ? names : names.slice(0, ITEMS_MAX)).toSorted();
  const rows = vectors.map((vector, row) => ({
    vector,
    who: row === 0 ? 'this node' : vector.name,
    age: row === 0 ? 'now' : `${ageText(vector.ageMs)} ago`,
  }));
  const padded = (cell: string, cells: readonly string[]): string =>
    cell + ' '.repeat(Math.max(...cells.map((each) => stringWidth(each))) - stringWidth(cell));
  const [whos, ages] = [rows.map(({ who }) => who), rows.map(({ age }) => age)];
  const lines = rows.flatMap(({ vector, who, age }) => {
    const counts = countsOf(vector);
    const items = [
      ...shown.map((name) => `${name} ${counts.get(name) ?? (vector.isPartial ? '?' : 0)}`),
      ...(shown.length < names.length ? ['...'] : []),
    ];
    const words = `{${items.join(',\n')}}`.split('\n');
    const head = `  ${padded(who, whos)}  ${padded(age, ages)} `;
    const [beside = '', ...more] = filled(head, words, 4, layout.columns);
    return more.length === 0
      ? [beside]
      : [head.trimEnd(), ...filled('   ', words, 4, layout.columns)];
  });
  const hidden = `  ${names.length} authors, of whom ${differing} differ${differing === 1 ? 's' : ''}. "all" shows them all.`;
  return [
    chalk.bold(opener === null ? topic : `${topic} by ${opener}`),
    ...lines,
    ...(shown.length < names.length ? [hidden] : []),
  ];
};

const gapText = ({ author, from, to }: Finding['gaps'][number]): string =>
  from === to ? `${author}#${from}` : `${author}#${from} to #${to}`;

const gapLine = ({ behind, gaps, peer, topic }: Finding, { isWhole }: Layout): string => {
  const records = listed(gaps.map(gapText), isWhole ? Infinity : ITEMS_MAX);
  return behind === 'peer'
    ? `${peer} lacks ${records} in ${topic}`
    : `this node lacks ${records} in ${topic}, by the vector of ${peer}`;
};

const findingLines = (finding: Finding, layout: Layout): string[] => {
  const { cause, reason, peer, behind, command, commandThere } = finding;
  const why = `${chalk.yellow(cause.replaceAll('_', ' '))}: ${reason}.`;
  return [
    ...(behind === null ? [why] : [gapLine(finding, layout), `  ${why}`]),
    ...(command === null ? [] : [`  type here: ${command}`]),
    ...(commandThere === null ? [] : [`  for ${peer ?? 'the payer'} to type: ${commandThere}`]),
  ];
};

const entryLine = (
  { id, label, holders }: NonNullable<Comparison['entry']>,
  layout: Layout,
): string => {
  const entry = `${label ?? 'the entry'}${id === null ? '' : ` (${brief(id)})`}`;
  const others = listed(holders.slice(1), layout.isWhole ? Infinity : ITEMS_MAX);
  if (holders.length === 0) return `${entry} is not stored on this node`;
  return `${entry} is stored on this node${holders.length > 1 ? `, and has reached ${others}` : ''}`;
};

/** A topic in which nobody has written needs no lines, unless it is the only one. */
const isEmpty = ({ vectors }: TopicVectors): boolean =>
  vectors.every(({ clock }) => clock.length === 0);

export const comparisonLines = (comparison: Comparison, layout: Layout): readonly string[] => {
  const { topics, entry, unlinked } = comparison;
  // A finding about a link is the same in each topic.
  const findings = [
    ...new Set(comparison.findings.map((each) => findingLines(each, layout).join('\n'))),
  ];
  const shown = layout.isWhole ? findings : findings.slice(0, ITEMS_MAX);
  const more = findings.length - shown.length;
  const peers = topics[0]?.vectors.slice(1).map(({ name }) => name) ?? [];
  const summary =
    peers.length > 0
      ? `by these vectors, this node holds the same records as ${listed(peers, ITEMS_MAX)}`
      : 'no linked peer reads this topic';
  const paragraphs = [
    ...topics
      .filter((each, index) => index === 0 || !isEmpty(each))
      .map((each) => vectorLines(each, layout).join('\n')),
    ...(entry ? [entryLine(entry, layout)] : []),
    ...shown,
    ...(more > 0
      ? [`${counted(more, 'more finding', 'more findings')}: add a name, or "all"`]
      : []),
    ...(findings.length === 0 && !entry ? [summary] : []),
    ...(unlinked.length > 0 && peers.length > 0 && !entry
      ? [
          `not compared, because there is no link: ${listed(unlinked, layout.isWhole ? Infinity : ITEMS_MAX)}`,
        ]
      : []),
  ];
  return paragraphs.join('\n\n').split('\n');
};

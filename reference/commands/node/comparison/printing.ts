/** Formats the answer of `node compare`: the version vectors of each topic, and below them the findings. */
import chalk from 'chalk';
import type { ResultOf } from '#reference/operations/methods.ts';
import { brief } from '#reference/operations/shared/phrases.ts';
import { listed } from '#reference/picture/sentences.ts';
import { counted } from '#reference/terminal/text.ts';
import { stringWidth } from '#reference/terminal/width.cjs';
import { ageText } from './lags.ts';

type Comparison = ResultOf<'network.compare'>;
type TopicVectors = Comparison['topics'][number];
type Vector = TopicVectors['vectors'][number];
type Finding = Comparison['findings'][number];

/** Without the option `all`, a list shows at most this many items. */
const ITEMS_MAX = 6;

export interface Layout {
  readonly isWhole: boolean;
  readonly columns: number;
}

const some = (items: readonly string[], { isWhole }: Layout): string =>
  listed(items, isWhole ? Infinity : ITEMS_MAX);

/** Indented lines of at most `columns`, which end only between items. */
const filled = (items: readonly string[], columns: number): string[] => {
  const lines: string[] = [];
  for (const item of items) {
    const longer = `${lines.at(-1)} ${item}`;
    if (lines.length > 0 && stringWidth(longer) <= columns) lines[lines.length - 1] = longer;
    else lines.push(`    ${item}`);
  }
  return lines;
};

const padded = (cells: readonly string[]): readonly string[] => {
  const width = Math.max(...cells.map((cell) => stringWidth(cell)));
  return cells.map((cell) => cell + ' '.repeat(width - stringWidth(cell)));
};

const countsOf = ({ clock }: Vector): ReadonlyMap<string, number> =>
  new Map(clock.map(({ name, count }) => [name, count]));

/** All authors, beginning with those whose counters differ, and the number of those. */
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

/**
 * The lines of one topic. The counter of `author` is never left out. If one vector does not fit beside its node's name,
 * each vector goes below the name.
 */
const vectorLines = (
  { topic, opener, vectors }: TopicVectors,
  author: string | undefined,
  { isWhole, columns }: Layout,
): string[] => {
  const { names, differing } = authorsOf(vectors);
  const ranked = names.toSorted(
    (left, right) => Number(right === author) - Number(left === author),
  );
  const shown = (isWhole ? ranked : ranked.slice(0, ITEMS_MAX)).toSorted();
  const isCut = shown.length < names.length;
  const nodes = padded(vectors.map(({ name }, row) => (row === 0 ? 'this node' : name)));
  const ages = padded(
    vectors.map(({ ageMs }, row) => (row === 0 ? 'now' : `${ageText(ageMs)} ago`)),
  );
  const rows = vectors.map((vector, row) => {
    const counts = countsOf(vector);
    const counters = shown.map(
      (name) => `${name} ${counts.get(name) ?? (vector.isPartial ? '?' : 0)}`,
    );
    const items = `{${[...counters, ...(isCut ? ['...'] : [])].join(',\n')}}`.split('\n');
    return { head: `  ${nodes[row]}  ${ages[row]}`, items };
  });
  const beside = rows.map(({ head, items }) => `${head}  ${items.join(' ')}`);
  return [
    chalk.bold(opener === null ? topic : `${topic} by ${opener}`),
    ...(beside.every((line) => stringWidth(line) <= columns)
      ? beside
      : rows.flatMap(({ head, items }) => [head.trimEnd(), ...filled(items, columns)])),
    ...(isCut
      ? [`  ${differing} of ${names.length} counters differ. Add "all" to see every one.`]
      : []),
  ];
};

const gapText = ({ author, from, to }: Finding['gaps'][number]): string =>
  from === to ? `${author}#${from}` : `${author}#${from} to #${to}`;

const gapLine = ({ behind, gaps, peer, topic }: Finding, layout: Layout): string => {
  const records = some(gaps.map(gapText), layout);
  return behind === 'peer'
    ? `${peer} lacks ${records} in ${topic}, by its last report`
    : `this node lacks ${records} in ${topic}, by the last report of ${peer}`;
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
  const others = some(holders.slice(1), layout);
  if (holders.length === 0) return `${entry} is not stored on this node`;
  return `${entry} is stored on this node${holders.length > 1 ? `, and has reached ${others}` : ''}`;
};

const isEmpty = ({ vectors }: TopicVectors): boolean =>
  vectors.every(({ clock }) => clock.length === 0);

/** The closing lines of a comparison of all records. */
const summaryOf = (
  { topics, findings, unlinked }: Comparison,
  layout: Layout,
): readonly string[] => {
  const peers = topics[0]?.vectors.slice(1).map(({ name }) => name) ?? [];
  if (peers.length === 0) return findings.length > 0 ? [] : ['no linked peer reads this topic'];
  const same = `by the latest digests, this node holds the same records as ${some(peers, layout)}`;
  return [
    ...(findings.length === 0 ? [same] : []),
    ...(unlinked.length > 0
      ? [`not compared, because there is no link: ${some(unlinked, layout)}`]
      : []),
  ];
};

export const comparisonLines = (comparison: Comparison, layout: Layout): readonly string[] => {
  const { topics, entry } = comparison;
  const author = entry?.label?.replace(/#\d+$/, '');
  // A finding about a link is the same in each topic.
  const findings = [
    ...new Set(comparison.findings.map((each) => findingLines(each, layout).join('\n'))),
  ];
  const shown = layout.isWhole ? findings : findings.slice(0, ITEMS_MAX);
  const more = findings.length - shown.length;
  const paragraphs = [
    ...topics
      .filter((each, index) => index === 0 || !isEmpty(each))
      .map((each) => vectorLines(each, author, layout).join('\n')),
    ...(entry ? [entryLine(entry, layout)] : []),
    ...shown,
    ...(more > 0
      ? [`${counted(more, 'more finding', 'more findings')}: add a name, or "all"`]
      : []),
    ...(entry ? [] : summaryOf(comparison, layout)),
  ];
  return paragraphs.join('\n\n').split('\n');
};

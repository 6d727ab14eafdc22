/**
 * The commands `node ledger`, which shows the last merge report and the forks, and `node quarantine`, which manages the
 * records that were refused or displaced.
 */
import { accepted } from '#contracts/outcome.ts';
import { openNode } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { forkLine } from '#reference/operations/credit/advice.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { counted, pairs, table, time, timeInText } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { choice, currencyWord, question, show, showJson, subcommand } from './subcommand.ts';

type Item = ResultOf<'ledger.quarantine.list'>['items'][number];

const itemTable = (items: readonly Item[]): readonly string[] =>
  table(
    [
      'observed (UTC)',
      'reason',
      'signed by',
      'verified',
      'received from',
      'record',
      'key',
      'detail',
    ],
    items.map((item) => [
      time(item.observedAt),
      item.reason,
      item.author,
      item.proven ? 'yes' : 'no',
      item.peer ?? 'nobody',
      short(item.id),
      short(item.key),
      item.detail,
    ]),
  );

const printReport = (report: ResultOf<'ledger.merge.report'>): readonly string[] => {
  if (report === null) return ['nothing was merged yet'];
  const { timestamp, totalProcessed, hasIssues, quarantined } = report;
  return [
    `${timeInText(timestamp)}: ${counted(totalProcessed, 'entry', 'entries')}, ${hasIssues ? 'with issues' : 'no issues'}`,
    ...report.accepted.map((id) => `accepted     ${id}`),
    ...report.discarded.map(({ id, status }) => `discarded    ${id ?? 'no id'}  ${status}`),
    ...report.pending.map((id) => `pending      ${id}`),
    ...report.displaced.map((id) => `displaced    ${id}`),
    ...report.conflicts.map(
      ({ author, winner, loser, resolution }) =>
        `conflict     ${author} signed ${short(winner)} and ${short(loser)} (${resolution})`,
    ),
    ...(quarantined.length > 0 ? itemTable(quarantined) : []),
  ];
};

type Proof = ResultOf<'ledger.conflicts'>[number];

const stateText = ({ decided, key }: Proof): string => {
  if (decided !== null) return `the stewards decided for ${short(decided)}`;
  if (key?.state === 'frozen') return 'frozen by its owner, so leave it undecided';
  return key?.isReplaced ? 'the key is replaced, so leave it undecided' : 'undecided';
};

const adviceFor = ({ decided, key }: Proof): readonly string[] => {
  if (key?.isReplaced || key?.state === 'decided') return [];
  if (key?.state === 'frozen') return [forkLine(key, false)];
  return decided === null
    ? [
        'a steward proposes which one counts: npm run node council propose checkpoint deciding ID',
        'if the key was stolen, leave the fork undecided, and replace the key: npm run node council propose replace OLD by NEW',
      ]
    : [];
};

/** What counts now, and what would count after each decision that the stewards are advised to consider. */
const effectLines = ({ effect, choices, decided, key }: Proof): readonly string[] => [
  ...(effect ? [`  ${decided === null ? 'for now, ' : ''}${effect}`] : []),
  ...(key?.isReplaced || key?.state === 'frozen' ? [] : choices).flatMap((choice) => [
    `  if ${short(choice.id)} is chosen, ${choice.effect}`,
    ...(choice.memo === null ? [] : [`  ${short(choice.id)} has the memo: ${choice.memo}`]),
  ]),
];

const proofLine = (proof: Proof): string => {
  const { author, topic, previous, records } = proof;
  const after = previous === null ? 'the start' : short(previous);
  return `${author} in ${topic}, after ${after}: ${records.map(({ id }) => id).join(' and ')}; ${stateText(proof)}`;
};

const printConflicts = (proofs: readonly Proof[]): readonly string[] => {
  if (proofs.length === 0) return ['no forks: nobody signed two records after the same record'];
  // All proofs of one fork begin with its smallest record.
  const forks = Map.groupBy(proofs, ({ records }) => records[0]!.id);
  const lines = [...forks.values()].flatMap((each) => [
    ...each.map(proofLine),
    ...new Set(each.flatMap(effectLines)),
  ]);
  return [...lines, ...new Set(proofs.flatMap(adviceFor))];
};

/** The forks in the currency that was typed, or in all. JSON has those of the first currency as its result. */
const showConflicts = async (home: Home, args: ParsedArgs): Promise<number> => {
  await using node = openNode(home);
  const currency = args.values.get('currency');
  const first = await node.ask('ledger.conflicts', { currency });
  if (!first.ok || currency !== undefined) return show(first, args, printConflicts);
  const currencies = await node.ask('currency.list');
  if (!currencies.ok) return show(currencies, args);
  const others = [];
  for (const { name, isFollowed } of currencies.value.slice(1)) {
    if (!isFollowed) continue;
    const answer = await node.ask('ledger.conflicts', { currency: name });
    if (!answer.ok) return show(answer, args);
    others.push(...answer.value);
  }
  return args.values.has('json')
    ? showJson(first, { others })
    : show(accepted([...first.value, ...others]), args, printConflicts);
};

export const ledger = choice({
  name: 'ledger',
  summary: 'shows the last merge, or all forks',
  verbs: {
    'merge-report': question({
      summary: 'reports on the last batch of new entries',
      method: 'ledger.merge.report',
      print: printReport,
    }),
    conflicts: subcommand({
      summary: 'lists each fork, with two records as its proof',
      words: { currency: { ...currencyWord['currency']!, byDefault: 'all' } },
      run: showConflicts,
    }),
  },
});

/** An item is named by its id or its key, or by the beginning of one. */
const byId = {
  usage: 'ID',
  restMin: 1,
  restMax: 1,
  params: ({ rest: [id = ''] }: { readonly rest: readonly string[] }) => ({ id }),
} as const;

export const quarantine = choice({
  name: 'quarantine',
  summary: 'manages invalid and conflicting records',
  verbs: {
    list: question({
      summary: 'lists all items, newest first',
      method: 'ledger.quarantine.list',
      print: ({ items, count, itemsMax }) => [
        ...(count === 0 ? [] : itemTable(items)),
        `${counted(count, 'item', 'items')} in quarantine (limit: ${itemsMax})`,
      ],
    }),
    get: question({
      ...byId,
      summary: 'shows one item with its record',
      method: 'ledger.quarantine.get',
      print: (item) =>
        pairs({
          ...item,
          observedAt: timeInText(item.observedAt),
          expiresAt: timeInText(item.expiresAt),
        }),
    }),
    release: question({
      ...byId,
      summary: 'checks an item again; removes it if it counts',
      method: 'ledger.quarantine.release',
      print: ({ released }) => [`record ${released} counts: it left the quarantine`],
    }),
    drop: question({
      ...byId,
      summary: 'removes an item; the ledger does not change',
      method: 'ledger.quarantine.drop',
      print: ({ key }) => [`${short(key)} left the quarantine; the ledger is as it was`],
    }),
    purge: question({
      summary: 'removes the expired items',
      method: 'ledger.quarantine.purge',
      print: ({ purged }) => [`${counted(purged, 'item', 'items')} had expired`],
    }),
  },
});

/**
 * The commands `node status`, `peers`, `dial` and `fault`: show the state and the connections of a running node, dial
 * an address, and cut connections for a demonstration.
 */
import { ask } from '#reference/daemon/ask.ts';
import { dataWords, type Home } from '#reference/daemon/home/home.ts';
import { keyWarningLines, unmovedLines } from '#reference/operations/credit/advice.ts';
import { waitingText } from '#reference/operations/joining/not-served.ts';
import type { ResultOf } from '#reference/operations/methods.ts';
import {
  dialledAt,
  foreignLine,
  foreignLines,
  NO_ANSWER,
  NOBODY_THERE,
  noLinkLine,
  searchLine,
} from '#reference/operations/network/link-reports.ts';
import { isOffline } from '#reference/operations/network/reachable.ts';
import { unconfirmedLines } from '#reference/operations/network/unconfirmed.ts';
import { clockText, councilWaitLine, conductText } from '#reference/operations/shared/phrases.ts';
import { quoted, allPrintable, pairs, printable } from '#reference/terminal/text.ts';
import { lagLines } from '../comparison/lags.ts';
import { peopleTable } from '../people-table.ts';
import { choice, question, show, showJson, subcommand } from '../subcommand.ts';
import { counterLines } from './counters.ts';
import { dialLines, joiningLines, SEPARATED } from './link-advice.ts';

type Status = ResultOf<'network.status'>;

/** Prints one line for each fact, and below them any problems and notable counters. */
const printStatus = ({
  network,
  addresses,
  cut,
  counters,
  home,
  search,
  foreign,
  dials: _,
  clock,
  layers,
  unconfirmed,
  keyWarning,
  unmoved,
  newcomer,
  lags,
  ...facts
}: Status): readonly string[] => [
  ...pairs({
    ...facts,
    address: addresses.join(', ') || facts.address,
    network: `${network.name}, ${network.id}`,
    ...(cut.length > 0 && { 'cut off from': cut.join(', ') }),
    ...(layers && { yours: layers.yours.join(', '), reference: layers.reference.join(', ') }),
  }),
  ...(layers?.warnings ?? []),
  ...(search ? [searchLine(search)] : []),
  ...foreignLines(foreign),
  ...unconfirmedLines(unconfirmed),
  ...(unconfirmed.length > 0 && facts.peers > 0 && lags.length === 0
    ? ['if that does not help: npm run node compare']
    : []),
  ...lagLines(lags),
  ...keyWarningLines(keyWarning),
  ...unmovedLines(unmoved),
  ...(newcomer ? [waitingText(newcomer.fingerprint)] : []),
  ...(home.checking ? ['this node is still checking its older records'] : []),
  ...(home.loss ? [home.loss.reason] : []),
  ...(home.objection ? [`this node signs nothing for now: ${home.objection.reason}`] : []),
  ...(home.councilWait ? [councilWaitLine(home.councilWait)] : []),
  ...(clock ? [clockText(clock)] : []),
  ...counterLines(counters),
];

export const status = question({
  summary: 'shows whether the node runs, and any problems',
  method: 'network.status',
  print: printStatus,
});

const linkTable = (links: ResultOf<'network.peers'>): readonly string[] =>
  peopleTable(
    ['peer', 'address', 'direction', 'round trip ms', 'trust', 'conduct', 'did'],
    links.map((link) => [
      link.name,
      dialledAt(link),
      link.side === 'dialler' ? 'outgoing' : 'incoming',
      link.roundTripMs,
      link.class,
      conductText(link.conduct),
      link.did,
    ]),
  );

/** Addresses that somebody gave, and that have led to no link. */
const unlinkedLines = (dials: Status['dials']): readonly string[] =>
  dials
    .filter(({ peer, foreign }) => peer === null && foreign === null)
    .map(({ address, reason }) => noLinkLine(address, reason ?? 'a dial is under way'));

/** Why there may be no link, the most useful first, and what to do. */
const noLinkLines = (status: Status, home: Home): readonly string[] => {
  const { address, addresses, network, search, foreign, dials } = status;
  return [
    'no open links',
    ...foreignLines(foreign),
    ...joiningLines(foreign, network, home),
    ...unlinkedLines(dials),
    ...(search ? [searchLine(search)] : []),
    ...(foreign.length > 0 || isOffline(address, addresses) ? [] : dialLines(addresses, home)),
  ];
};

export const peers = subcommand({
  summary: 'lists connected peers, and failed attempts',
  async run(home, args) {
    const links = await ask(home, 'network.peers', {}, true);
    if (!links.ok) return show(links, args);
    const about = await ask(home, 'network.status', {}, true);
    if (about.ok && args.values.has('json')) {
      const { foreign, dials, search } = about.value;
      return showJson(links, { foreign, dials, search });
    }
    return show(about, args, (status: Status) =>
      links.value.length === 0
        ? noLinkLines(status, home)
        : [
            ...linkTable(allPrintable(links.value)),
            ...foreignLines(status.foreign ?? []),
            ...unlinkedLines(status.dials),
          ],
    );
  },
});

/** How long `dial` waits for a result. A dial takes up to 5 s, and its final error is the most informative. */
const DIAL_MS_MAX = 6_000;
const DIAL_QUESTION_MS = 100;

/** Advice after a failed dial: what may be wrong, how to see the result, and how to stop dialling. */
const adviceOn = (
  address: string,
  reason: string,
  home: Home,
  status: Status,
): readonly string[] => {
  const data = dataWords(home);
  const isSilent = reason === NO_ANSWER || reason === NOBODY_THERE;
  const isOutside =
    !/^(?:localhost|127\.|\[::1\])/i.test(address) &&
    !isOffline(status.address, status.addresses ?? []);
  return [
    ...(isSilent ? ['Compare the address with the line "listening at" there.'] : []),
    ...(reason === NO_ANSWER && isOutside ? SEPARATED : []),
    `The node goes on dialling. The result: npm run node peers${data}`,
    `To stop trying: npm run node dial ${quoted(address)} forget${data}`,
  ];
};

/** What became of a dial: the first result, or the state after `DIAL_MS_MAX`. */
const dialLinesOf = async (home: Home, address: string): Promise<readonly string[]> => {
  const untilMs = performance.now() + DIAL_MS_MAX;
  for (;;) {
    const answer = await ask(home, 'network.status', {}, true);
    const status: Status | undefined = answer.ok ? allPrintable(answer.value) : undefined;
    const dial = status?.dials?.find((each) => each.address === address);
    if (!status || !dial) return [`dialling ${address} until it answers`];
    if (dial.peer !== null) return [`linked with ${dial.peer} at ${address}`];
    if (dial.foreign) {
      return [
        foreignLine(dial.foreign),
        ...joiningLines(status.foreign ?? [], status.network, home),
      ];
    }
    if (dial.reason !== null || performance.now() > untilMs) {
      const reason = dial.reason ?? NO_ANSWER;
      return [noLinkLine(address, reason), ...adviceOn(address, reason, home, status)];
    }
    await new Promise((resolve) => setTimeout(resolve, DIAL_QUESTION_MS));
  }
};

export const dial = subcommand({
  summary: 'dials an address, also after a restart',
  usage: 'HOST:PORT',
  restMin: 1,
  restMax: 1,
  words: { forget: { summary: 'stops dialling the address; an open link stays open' } },
  async run(home, args) {
    const [address = ''] = args.rest;
    const forget = args.values.has('forget');
    const answer = await ask(home, 'network.dial', { address, ...(forget && { forget }) }, !forget);
    if (!answer.ok || args.values.has('json')) return show(answer, args);
    if (forget) return show(answer, args, () => [`no longer dials ${printable(address)}`]);
    const lines = await dialLinesOf(home, address);
    const isRemembered = 'remembered' in answer.value;
    return show(answer, args, () => [
      ...lines,
      ...(isRemembered
        ? []
        : ['This node has not stored the address, and dials it only until it stops.']),
    ]);
  },
});

const cutOff = ({ cut }: { readonly cut: readonly string[] }): string[] => [
  cut.length > 0 ? `cut off from ${cut.join(', ')}` : 'nobody is cut off',
];

export const fault = choice({
  name: 'fault',
  summary: 'cuts links, for a demonstration',
  verbs: {
    cut: question({
      summary: 'cuts the links with these peers',
      usage: 'WHO...',
      restMin: 1,
      restMax: 63,
      onlyRunning: true,
      method: 'network.fault',
      params: ({ rest }) => ({ cut: [...rest] }),
      print: cutOff,
    }),
    heal: question({
      summary: 'allows all links again',
      onlyRunning: true,
      method: 'network.fault',
      params: () => ({ heal: true }),
      print: cutOff,
    }),
  },
});

/** The command `node start`: runs a node until it is stopped, and prints its events. */
import { fstatSync } from 'node:fs';
import { COUNCIL_TOPIC, type VoteBody } from '#contracts/certificates.ts';
import { tagOf } from '#contracts/ordering.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Cancel } from '#contracts/host.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import { accepted } from '#contracts/outcome.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import type { Search } from '#contracts/surroundings.ts';
import { importProgram } from '#reference/commands/course-program.ts';
import type { Daemon, DaemonOptions } from '#reference/daemon/daemon.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { after } from '#reference/host/timer.ts';
import { eventView } from '#reference/operations/events.ts';
import { foreignView, searchLine } from '#reference/operations/network/link-reports.ts';
import { isOffline, ownHosts, reachableAt } from '#reference/operations/network/reachable.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { printLine, printWarning } from '#reference/terminal/print.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { printable, timeNow } from '#reference/terminal/text.ts';
import { wholeNumber, type ParsedArgs, type OptionSpec } from '#reference/terminal/words.ts';
import { adviseNewcomer, stewardLines } from '../joining/lines.ts';
import { joiningLines } from '../network/link-advice.ts';
import { warnIfNoPeers } from '../network/no-peers-warning.ts';
import { createPrinter } from '../serving/printing.ts';
import { show, subcommand, type Subcommand } from '../subcommand.ts';
import { linkWords, rememberedLines, type Reach } from './link-words.ts';
import { sharingLines, sharingWords, type Sharing } from './sharing.ts';

const startWords: OptionSpec = {
  with: {
    value: 'mine|LAYER,...',
    summary: 'runs your code for the named layers; "mine" means all whose labs you have passed',
    mayBeValue: true,
  },
  ...linkWords,
  ...sharingWords,
  control: {
    value: 'N',
    summary: 'the TCP port of the control server on 127.0.0.1; 0 is any free port',
    byDefault: '0',
  },
  verbose: {
    summary:
      'prints every proposal and vote; logs every refusal and dial, as JSON on standard error',
  },
};

/** Every setting of a node is an option of `start`. */
const settingWords = async (): Promise<OptionSpec> => {
  const { settingsSchema } = await import('#reference/config.ts');
  return Object.fromEntries(
    Object.entries(settingsSchema.shape).map(([name, schema]) => {
      const { unit, reason } = schema.meta() as { readonly unit: string; readonly reason: string };
      return [
        name,
        { value: unit.toUpperCase(), summary: reason, byDefault: String(schema.parse(undefined)) },
      ];
    }),
  );
};

const startedView = (
  { node, address, control, multicastUnavailable }: Daemon,
  hosts: readonly string[],
  args: ParsedArgs,
  { isAlone }: Reach,
) => ({
  did: node.did,
  network: node.network.genesis.name,
  address,
  addresses: reachableAt(address, hosts),
  transport: args.values.get('transport') ?? 'quic',
  control: control?.address ?? null,
  multicast: isAlone ? 'not wanted' : (node.search?.reason ?? multicastUnavailable ?? null),
  ...(node.layerReport && { layers: node.layerReport() }),
});

/** Node.js and npm undo what `nohup` does to SIGHUP before any of this code runs, so a node cannot detect it. */
const HANGUP =
  'Closing the terminal stops the node, even under nohup. To keep it running, start it with setsid or as a service. To end it then: npm run node stop';

/** Whether the node may run under `nohup`, which never leaves standard output at a terminal. */
const mayBeUnderNohup = (): boolean => !process.stdout.isTTY && process.platform !== 'win32';

const printStarted = (
  { did, network, address, addresses, transport, control, layers }: ReturnType<typeof startedView>,
  search: Search,
  sharing: Sharing,
  reach: Reach,
  node: Node,
): readonly string[] => [
  `${did} runs in ${network}`,
  ...(layers ? [`your layers: ${layers.yours.join(', ')}`] : []),
  `listening at ${addresses.join(' and ')} (${transport}), control server at ${control ?? ''}`,
  ...rememberedLines(reach),
  ...sharingLines(sharing),
  searchLine(search),
  ...(node.dials().length > 0
    ? [printable(`dials ${someOf(node.dials().map((each) => each.address))}`)]
    : []),
  ...(search.reason === undefined ||
  isOffline(address, addresses) ||
  node.dials().length + node.peerExchange.addresses().size > 0
    ? []
    : [
        'It cannot find other nodes by itself. The option "peers HOST:PORT" gives it their addresses.',
      ]),
  ...(mayBeUnderNohup() ? [HANGUP] : []),
  ...stewardLines(node),
  'Ctrl-C stops it.',
];

/** Prints the first line with the time in front, and then the lines of advice. */
const printAdvice = ([line = '', ...advice]: readonly string[]): void => {
  for (const each of [`${timeNow()} ${line}`, ...advice]) printLine(printable(each));
};

/** Whether a record of the council is one that nodes exchange among themselves, and people need not see. */
const isOfRounds = ({ body }: SignedRecord): boolean =>
  ['announcement', 'prevote', 'precommit'].includes(tagOf((body as VoteBody).epoch)?.step ?? '');

/**
 * Prints one line for each event on standard output. The advice about nodes of other networks follows when it has
 * changed.
 */
const createEventPrinter = (
  node: Node,
  home: Home,
  { values }: ParsedArgs,
  printCalls: () => boolean,
  newsOf: (node: Node, event: NodeEvent) => string | undefined,
): ((event: NodeEvent) => void) => {
  const print = createPrinter(printLine);
  let lastAdvice = '';

  const advise = (): void => {
    const { genesis, id } = node.network;
    const foreign = node.foreigners().map((each) => foreignView(each, genesis));
    const advice = joiningLines(foreign, { name: genesis.name, id }, home)
      .map(printable)
      .join('\n');
    if (advice !== '' && advice !== lastAdvice) printLine(advice);
    lastAdvice = advice;
  };

  return (event) => {
    const view = eventView(node, event);
    if (values.has('json')) {
      console.log(JSON.stringify({ time: new Date().toISOString(), ...view }));
      return;
    }
    // The last line of the command names the reason.
    if (event.event === 'failed') return;
    const isOfCouncil = event.event === 'heard' && event.record.topic === COUNCIL_TOPIC;
    if ((isOfCouncil || event.event === 'certified') && printCalls() && isOfCouncil) return;
    if (isOfCouncil && isOfRounds(event.record)) return;
    // For members who are not stewards, only the decisions matter.
    if (isOfCouncil && !values.has('verbose') && !node.council.view().isSteward) return;
    const news = newsOf(node, event);
    if (event.event === 'heard' && event.record.topic === WAITING_TOPIC && !news) return;
    print(view, news);
    if (event.event === 'foreign') advise();
  };
};

/** The layers of a learner. */
export interface OwnNode extends Pick<DaemonOptions, 'layers' | 'layerReport'> {
  /** Is called when the node has started. */
  readonly onRunning: () => void;
}

/** Runs a node until it is told to stop; gives the exit code. */
export const runNode = async (home: Home, args: ParsedArgs, own?: OwnNode): Promise<number> => {
  const { values } = args;
  // These modules are loaded late: every subcommand loads this file, and a call to a running node needs none of them.
  const { rememberedLinks } = await import('./remembered-links.ts');
  const { sharing, reach, ...links } = await rememberedLinks(home, args, 'start');
  const { readSettings, settingsSchema } = await import('#reference/config.ts');
  const isSetting = ([word]: readonly [string, string]) =>
    Object.hasOwn(settingsSchema.shape, word);
  const settings = readSettings(Object.fromEntries([...values].filter(isSetting)));
  const controlPort = wholeNumber(args, 'control', 0, [0, 65_535]);
  const { runDaemon } = await import('#reference/daemon/daemon.ts');
  const { createCalls } = await import('#reference/operations/council/calls.ts');
  const { createKeyWarnings } = await import('./key-warnings.ts');
  const { newsOf } = await import('#reference/daemon/serving/news.ts');
  const { referenceLayers } = await import('#reference/layers/layers.ts');
  let endAdvice: Cancel | undefined;
  const hosts = await ownHosts();
  const ran = await runDaemon(
    {
      home,
      layers: referenceLayers,
      ...own,
      settings,
      ...links,
      controlPort,
      logLevel: values.has('verbose') ? 'debug' : 'warn',
    },
    process.send !== undefined,
    (daemon) => {
      // The daemon drops its reference to the node while it closes, but the node still reports events then.
      const { node } = daemon;
      own?.onRunning();
      if (reach.isAlone) {
        node.searching({ places: [], reason: 'this node was started with "alone"' });
      }
      const { search = { places: [], reason: daemon.multicastUnavailable } } = node;
      show(accepted(startedView(daemon, hosts, args, reach)), args, (started) =>
        printStarted(started, search, sharing(), reach, node),
      );
      // JSON in a pipe goes to a program that has started the node and will end it, so only output to a file gets the
      // warning.
      if (values.has('json') && mayBeUnderNohup() && fstatSync(1).isFile()) printWarning(HANGUP);
      const calls = createCalls(node);
      /** Prints the new proposals that wait for this steward's vote. Returns whether there were any. */
      const printCalls = (): boolean => {
        const lines = calls();
        for (const line of lines) printAdvice([line]);
        return lines.length > 0;
      };
      const printEvent = createEventPrinter(node, home, args, printCalls, newsOf);
      // These events happened before the printer was watching.
      for (const { did } of node.peers()) printEvent({ event: 'connected', peer: did });
      for (const foreigner of node.foreigners()) printEvent({ event: 'foreign', foreigner });
      node.watch(printEvent);
      if (!values.has('json')) {
        printCalls();
        const keyWarnings = createKeyWarnings(node);
        const printKeyWarnings = (event?: NodeEvent): void => {
          for (const line of keyWarnings(event)) printAdvice([line]);
        };
        printKeyWarnings();
        node.watch(printKeyWarnings);
        void adviseNewcomer(node, (line) => printAdvice([line]));
        endAdvice = warnIfNoPeers({ node, home, after, print: printAdvice });
      }
    },
  ).finally(() => endAdvice?.());
  if (ran && !values.has('json')) console.log(`${timeNow()} stopped`);
  return ran ? EXIT.ok : EXIT.interrupted;
};

const runOwnNode: Subcommand['run'] = async (home, args) => {
  const course = await importProgram<{ start: Subcommand['run'] }>(
    'labs/harness/commands/own-node.ts',
  );
  return course.start(home, args);
};

export const start = subcommand({
  summary: 'runs the node until Ctrl-C or "stop"',
  words: startWords,
  moreWords: settingWords,
  run: (home, args) => (args.values.has('with') ? runOwnNode : runNode)(home, args),
});

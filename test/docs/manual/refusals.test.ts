/** The page on refusals agrees with the code: each status has a row, and each row has a source. */
import { describe, expect, it } from 'vitest';
import { HOME_STATUSES } from '#contracts/acknowledged.ts';
import {
  ABSTENTIONS,
  COUNCIL_STATUSES,
  PROPOSAL_STATES,
  PROPOSE_STATUSES,
  REOPEN_STATUSES,
  WITHDRAW_STATUSES,
  REPLACEMENT_STEPS,
  VOTE_STATUSES,
} from '#contracts/certificates.ts';
import { CONTENT_STATUSES } from '#contracts/content.ts';
import { CONTRACT_STATUSES, RUN_STATUSES } from '#contracts/contract-language.ts';
import { GOSSIP_EVENTS } from '#contracts/effects.ts';
import { FAULT_CODES } from '#contracts/faults.ts';
import { FRAME_STATUSES } from '#contracts/frames.ts';
import { CUT_STATUSES, LEDGER_STATUSES } from '#contracts/ledger.ts';
import { POST_STATUSES } from '#contracts/mailbox.ts';
import { DISCARD_STATUSES, RESOLUTIONS } from '#contracts/merge.ts';
import { SUBSCRIPTION_STATUSES } from '#contracts/messages.ts';
import {
  ATTEST_STATUSES,
  KEEPER_EVENTS,
  RELEASE_STATUSES,
  SESSION_EVENTS,
  TOPIC_EVENTS,
} from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { QUARANTINE_REASONS } from '#contracts/quarantine.ts';
import { RECORD_STATUSES } from '#contracts/records.ts';
import { SNAPSHOT_STATUSES } from '#contracts/snapshot.ts';
import { TALLY_STATUSES } from '#contracts/swarm.ts';
import { TOPIC_OPEN_STATUSES } from '#contracts/topics.ts';
import { CLOSE_REASONS, SEND_STATUSES } from '#contracts/transport.ts';
import { ATTESTATION_STATUSES } from '#contracts/trust.ts';
import { VERIFY_STATUSES } from '#reference/commands/node/council/certificate-file.ts';
import { answerBody, type RunMethod } from '#reference/daemon/serving/json-rpc.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { AUDIT_STATUSES } from '#reference/swarm/audit.ts';
import { STATE_STATUSES } from '#reference/layers/swarm/state.ts';
import { EXIT, exitOf } from '#reference/terminal/exit.ts';
import { nodeOf, startCluster, run } from '#test/support/clusters.ts';
import { ENVELOPE_STATUSES } from '#reference/terminal/envelope.ts';
import { textOf } from '#test/support/text.ts';
import { codesIn, hasTables, pageOf, rowsUnder, sectionOf, tablesIn, type Row } from './page.ts';
import { scanSources, wordsAt } from './statuses.ts';

type Words = readonly string[];
type Lists = { readonly [name: string]: Words };

/** The lists that each section has, in their order. */
const IN_ORDER: { readonly [heading: string]: Lists } = {
  Entries: { LEDGER_STATUSES },
  'Results of lab, sim and swarm': { ENVELOPE_STATUSES },
  'An audit proof': { AUDIT_STATUSES },
  'The node signs nothing': { HOME_STATUSES },
  'Checking the snapshot': { SNAPSHOT_STATUSES },
  'Opening a topic': { TOPIC_OPEN_STATUSES },
  'Publishing and trusting': { ATTEST_STATUSES: ATTEST_STATUSES.slice(1) },
  Subscriptions: { SUBSCRIPTION_STATUSES },
  'Signing a proposal or a vote': {
    PROPOSE_STATUSES,
    VOTE_STATUSES,
    REOPEN_STATUSES,
    WITHDRAW_STATUSES,
    CUT_STATUSES,
  },
  'A file of certificates': { VERIFY_STATUSES },
  'Items in quarantine': { RELEASE_STATUSES },
  'Discarded records': { DISCARD_STATUSES },
  'The file of a contract': { CONTRACT_STATUSES },
  'Running a rule': { RUN_STATUSES },
  'JSON values': { CONTENT_STATUSES },
  Frames: { FRAME_STATUSES },
  Records: { RECORD_STATUSES },
  'Why a link ended': { CLOSE_REASONS },
  'Events of gossip': { GOSSIP_EVENTS },
  'Events of topics': { TOPIC_EVENTS },
  'Events of links': { SESSION_EVENTS },
  'Other events': { KEEPER_EVENTS },
};

/** Lists with a test of their own below. */
const REARRANGED: Lists = { FAULT_CODES, ABSTENTIONS };

/** Answers of one layer to another. No command, method or message passes them on. */
const BETWEEN_LAYERS: Lists = {
  ATTESTATION_STATUSES,
  COUNCIL_STATUSES,
  POST_STATUSES,
  SEND_STATUSES,
  STATE_STATUSES,
  TALLY_STATUSES,
};

/** Lists of other pages. */
const ELSEWHERE: Lists = { QUARANTINE_REASONS };

/** Words that the scan finds, and that nobody gets as a refusal. */
const NO_REFUSALS: Words = [
  // States and results.
  ...PROPOSAL_STATES,
  ...REPLACEMENT_STEPS,
  ...RESOLUTIONS,
  'asked_again',
  'good',
  'reached',
  'same_name',
  'taken',
  'waiting',
  // The causes that `compare` finds, and its evidence for a rate limit.
  'another_network',
  'in_quarantine',
  'no_link',
  'not_subscribed',
  'rate_limit',
  'delivery_dropped',
  'request_held',
  // The caller drops the status, or passes on only the reason.
  'inbox_full',
  'liars_too_many',
  'payment_malformed',
  // Values of options, and names of other programs.
  'by_node',
  'by_person',
  'go_on',
  'push_pull',
  'unrecognized_keys',
  // An event of the log that is written without a call of `log`.
  'log_lines_dropped',
];

const METRIC_OR_VARIABLE = /^(?:icn|nodejs|process|npm|swarm)_/;

/** Statuses that the scan cannot see, each with the code that gives it. */
const UNSCANNED = {
  failed: ['reference/daemon/serving/client.ts', "status : 'failed'"],
  unlinked: ['reference/layers/ledger/ledger.ts', "entry && 'unlinked'"],
} as const;

/** Refusals that only the log shows. Other events of the log are on the page about monitoring. */
const LOGGED_REFUSALS = ['link_refused', 'stranger_refused', 'send_failed'];

const isOfStatus = ([first = '']: Row): boolean => first.startsWith('`');
const namesIn = (rows: readonly Row[]): string[] => rows.flatMap(([first = '']) => codesIn(first));
const under = (heading: string): string[] => namesIn(rowsUnder('refusals', heading));
const wordsIn = (lists: Lists): Words => Object.values(lists).flat();

const rows = tablesIn(pageOf('refusals')).flat().filter(isOfStatus);
const onPage = namesIn(rows);
const listed = [...Object.values(IN_ORDER), REARRANGED].flatMap(wordsIn);
const sources = scanSources();
const unlogged = sources.withUnderscore.filter((word) => !sources.logged.includes(word));

/** What a new member gets for a payment above the first limit. */
const payTooMuch = async () => {
  const cluster = await startCluster('a refusal', 2);
  const [payer, payee] = cluster.places.map(nodeOf);
  const asked = runMethod(payer!, 'ledger.pay', { to: payee!.did, amount: '150' });
  await run(cluster, 3_000);
  const answer = await asked;
  if (answer.ok) throw new Error('the payment of the example was accepted');
  return answer;
};

const example = await payTooMuch();

hasTables('refusals', {
  example: () =>
    [
      '$ npm run -s node pay bob 150',
      `${example.status}: ${example.reason}`,
      '$ npm run -s node pay bob 150 json',
      JSON.stringify(example),
    ]
      .map((line) => `    ${line}`)
      .join('\n'),
});

describe('the lists of the code', () => {
  it('are all known to this test', () => {
    const known = [...Object.values(IN_ORDER), REARRANGED, BETWEEN_LAYERS, ELSEWHERE];
    expect(sources.lists.toSorted()).toEqual(known.flatMap(Object.keys).toSorted());
  });

  it.each(Object.entries(IN_ORDER))('are in their order under "%s"', (heading, lists) => {
    for (const list of Object.values(lists)) {
      // A later table of the section can give a word a second meaning.
      const names = [...new Set(under(heading))];
      expect(names.filter((name) => list.includes(name))).toEqual(list);
    }
  });

  it('have the first check of an attestation among the people', () => {
    expect(under('People and amounts')).toContain(ATTEST_STATUSES[0]);
  });

  it('have each fault under commands or the data directory', () => {
    const names = [...under('Commands'), ...under('Data directory')];
    expect(FAULT_CODES.filter((code) => !names.includes(code))).toEqual([]);
  });

  it('have the abstentions in the order in which a node checks them', () => {
    const source = textOf('reference/node/steward/automatic-votes.ts');
    const checked = wordsAt(/because\(\s*'\w+'/g, source);
    expect(under('Why a node does not vote by itself')).toEqual(checked);
    expect(checked.toSorted()).toEqual(ABSTENTIONS.toSorted());
  });
});

describe('the sources', () => {
  it('raise no status without a row', () => {
    const known = new Set([...onPage, ...wordsIn(BETWEEN_LAYERS), ...NO_REFUSALS]);
    const missing = [...sources.raised, ...unlogged, ...Object.keys(UNSCANNED)].filter(
      (word) => !known.has(word) && !METRIC_OR_VARIABLE.test(word),
    );
    expect([...new Set(missing)]).toEqual([]);
  });

  it('give every status that has a row', () => {
    for (const [path, code] of Object.values(UNSCANNED)) expect(textOf(path)).toContain(code);
    expect(sources.logged).toEqual(expect.arrayContaining(LOGGED_REFUSALS));
    const given = new Set([
      ...listed,
      ...sources.raised,
      ...unlogged,
      ...LOGGED_REFUSALS,
      ...Object.keys(UNSCANNED),
    ]);
    expect(onPage.filter((name) => !given.has(name))).toEqual([]);
  });

  it('still have every word that this test excuses', () => {
    const found = [...sources.raised, ...sources.withUnderscore];
    const states = new Set<string>([...PROPOSAL_STATES, ...REPLACEMENT_STEPS, ...RESOLUTIONS]);
    expect(NO_REFUSALS.filter((word) => !found.includes(word) && !states.has(word))).toEqual([]);
  });
});

describe('the page', () => {
  it('explains each status', () => {
    expect(rows.filter((row) => row.length !== 2 || row.includes(''))).toEqual([]);
  });

  it('agrees with the exit codes on the page of the commands', () => {
    // `pay from FILE` chooses this exit code by itself.
    const exit = (status: string) => (status === 'stopped' ? EXIT.interrupted : exitOf(status));
    const shown = rowsUnder('commands', 'Exit codes').flatMap(([code, statuses = '']) =>
      codesIn(statuses).map((status) => `${status} ${code}`),
    );
    const special = [...new Set(onPage)].filter((status) => exit(status) !== EXIT.failed);
    expect(shown.toSorted()).toEqual(special.map((each) => `${each} ${exit(each)}`).toSorted());
  });

  it('marks the events that lower the conduct of a peer', () => {
    const [deeds = ''] = /^const DEEDS\b.*?^};/ms.exec(
      textOf('reference/node/peers/conduct-reports.ts'),
    )!;
    const marked = pageOf('refusals').match(/\w+(?=`\\\*)/g)!;
    expect(marked.toSorted()).toEqual(deeds.match(/(?<=^ {2})\w+(?=: ')/gm)?.toSorted());
  });

  it('links to the error codes of JSON-RPC and HTTP', async () => {
    const codeOf = async (body: string, method: RunMethod): Promise<string> => {
      const answer = (await answerBody(method, Buffer.from(body))) as { error: { code: number } };
      return String(answer.error.code);
    };
    const request = '{"jsonrpc":"2.0","id":1,"method":"any"}';
    const refusing = (status: string) => () => Promise.resolve(refused(status, ''));
    const [rpc = [], http = []] = tablesIn(sectionOf('control-server', 'Errors'));
    expect(rpc.map(([code]) => code)).toEqual([
      await codeOf('{', refusing('busy')),
      await codeOf('[]', refusing('busy')),
      await codeOf(request, refusing('method_unknown')),
      await codeOf(request, refusing('params_invalid')),
      await codeOf(request, () => Promise.reject(new Error('a bug'))),
      await codeOf(request, refusing('busy')),
    ]);
    const server = ['guard', 'control'].map((name) =>
      textOf(`reference/daemon/serving/${name}.ts`),
    );
    const sent = new Set(server.join('').match(/(?<=reply\(response, |\[)[45]\d\d(?=,)/g));
    expect(http.map(([code]) => code)).toEqual([...sent].toSorted());
  });

  it('names only settings that exist', () => {
    const settings = codesIn(pageOf('refusals')).filter((word) =>
      /^[a-z]\w*(?:Ms|Max|Votes)$/.test(word),
    );
    const config = textOf('reference/config.ts');
    expect(settings.filter((name) => !config.includes(` ${name}: `))).toEqual([]);
  });
});

/**
 * The options ("words") of `npm run sim`. They have their own file, because `dashes.ts` reads them and must not load
 * the simulator.
 */
import { randomInt } from 'node:crypto';
import { envelope } from '../../terminal/envelope.ts';
import type { OptionSpec } from '../../terminal/words.ts';

/** The default of the word `seed`. */
export const freshSeed = (): string => String(randomInt(1, 2 ** 47));

/** These words choose a command with words of its own. */
export const SUBCOMMANDS: readonly string[] = ['ledgers', 'history'];

/** Every word of the command without a subcommand. */
export const optionSpec: OptionSpec = {
  seed: { value: 'SEED', summary: 'the same seed gives the same run', byDefault: 'random' },
  nodes: { value: 'N', summary: 'number of nodes, 2 to 200', byDefault: '5' },
  entries: { value: 'N', summary: 'number of payments that are tried', byDefault: '60' },
  loss: { value: 'SHARE', summary: 'share of frames that are lost', byDefault: '0.2' },
  duplicates: { value: 'SHARE', summary: 'share of frames that arrive twice', byDefault: '0.1' },
  order: { summary: 'frames arrive in the order in which they were sent' },
  partitions: { value: 'N', summary: 'how often the network splits', byDefault: '2' },
  crashes: { value: 'N', summary: 'how often a node loses power and restarts', byDefault: '2' },
  churn: {
    value: 'SHARE',
    summary: 'share of the nodes that join late, leave for good, or leave and return',
    byDefault: '0',
  },
  peers: {
    value: 'N',
    summary: 'number of nodes that each node dials',
    byDefault: 'all, or 3 with churn',
  },
  ledgers: {
    summary: 'compares gossip, a quorum and Raft in one partition; "ledgers help" lists its words',
    mayBeValue: true,
  },
  history: {
    summary: 'checks a file of Jepsen or Maelstrom; "history help" lists its words',
    mayBeValue: true,
  },
  mixture: {
    summary: 'the seed chooses nodes, payments and nemeses',
  },
  stewards: { value: 'N', summary: 'runs a mixture with a council of N stewards, 1 to 7' },
  scenario: {
    value: 'NAME',
    summary: 'with "stewards": adds this scenario, such as restore',
    byDefault: 'none, or each in turn with "many"',
  },
  nemeses: { value: 'NAMES', summary: 'adds these nemeses, such as pause,swizzle' },
  many: {
    value: 'RUNS',
    summary: 'runs this many mixtures, then every canary',
  },
  workers: {
    value: 'N',
    summary: 'number of processes for "many"',
    byDefault: 'up to one for each processor',
  },
  canary: { value: 'NAME', summary: 'plants a bug that the laws must catch' },
  show: { summary: 'prints the plan, numbered, before the run' },
  keep: { value: 'NUMBERS', summary: 'runs only these actions of the plan, such as 3,7-9' },
  shrink: { summary: 'looks for the smallest plan that still fails' },
  trace: { summary: 'prints the log of every node' },
  json: { summary: 'one line of JSON for each run' },
  envelope,
  html: { summary: 'makes a page that shows the run, and opens it in the browser' },
  to: { value: 'FILE', summary: 'with "html": writes the page there, and opens nothing' },
  text: { summary: 'prints only the events of the run' },
  mermaid: { summary: 'prints only a Mermaid diagram of the run' },
};

/** Every word of `npm run sim ledgers`. */
export const ledgersSpec: OptionSpec = {
  seed: optionSpec['seed']!,
  nodes: { value: 'N', summary: 'number of nodes, 3 to 9', byDefault: '5' },
  cut: {
    value: 'N',
    summary: 'number of nodes that are cut off; with 0 there is no partition',
    byDefault: 'the largest minority',
  },
  seconds: { value: 'N', summary: 'how long the partition lasts, 1 to 120', byDefault: '10' },
  loss: { value: 'SHARE', summary: 'share of messages that are lost, up to 0.5', byDefault: '0' },
  faults: {
    value: 'crash|byzantine',
    summary: 'what the quorum ledger tolerates; with crash it needs only a majority, as Raft does',
    byDefault: 'byzantine',
  },
  with: { value: 'mine', summary: 'runs your Raft of lab 15 in place of the reference' },
  json: { summary: 'one line of JSON, with every payment and all balances' },
  envelope,
};

/** Every word of `npm run sim history FILE`. */
export const historySpec: OptionSpec = {
  initial: {
    value: 'VALUE',
    summary: 'what a register holds before the first write',
    byDefault: 'nil',
  },
  nil: {
    value: 'value|any',
    summary: 'a read of nil means the value nil, or, as in Knossos, any value',
    byDefault: 'value',
    mayBeValue: true,
  },
  steps: { value: 'N', summary: 'budget of the search for each key', byDefault: '10000000' },
  json: { summary: 'one line of JSON' },
  envelope,
  html: { summary: 'draws the operations on a page, and opens it in the browser' },
  to: optionSpec['to']!,
};

/** The verdict `unknown` in words. */
export const NOTHING_TRIED = 'nothing was tested: no payment reached every node';
/** The verdict `stalled` in words. */
export const NEVER_AGREED = 'no law was broken, but the nodes never agreed';

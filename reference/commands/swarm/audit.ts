/** Two forms of `npm run swarm`: `audit` writes the proof of one agent's state, and `check` checks such a proof. */
import { createReadStream } from 'node:fs';
import { Fault, messageOf } from '#contracts/faults.ts';
import { openAudit, PROOF_BYTES_MAX, proveReport, type Report } from '#reference/swarm/audit.ts';
import { aggregatorOf, verifierOf } from '#reference/swarm/engines/keys.ts';
import { fromHex, isHash, toHex } from '#reference/layers/swarm/hash.ts';
import { readAll } from '#reference/terminal/read-input.ts';
import { giveReason, printJson, wantsJson } from '../../terminal/envelope.ts';
import { EXIT } from '../../terminal/exit.ts';
import { printError, printLine } from '../../terminal/print.ts';
import { printable, quoted } from '../../terminal/text.ts';
import { wholeNumber, type ParsedArgs } from '../../terminal/words.ts';
import { grouped } from './chart.ts';
import type { Addition, SwarmForm } from './form.ts';
import { writeNamedFile } from './outputs.ts';
import { readPlan, replayWords, type Plan } from './plan.ts';
import type { SwarmPlayed } from './play.ts';
import { runPlan, spreading } from './spreading.ts';

/** The Merkle tree takes 64 bytes of memory and two hashes for each agent. */
export const AUDIT_AGENTS_MAX = 5_000_000;

const stateOf = ({ agent, version, id }: Report): string =>
  version === 0
    ? `agent ${agent} holds version 0: it has accepted no state`
    : `agent ${agent} holds version ${version}, state ${id}`;

/** Names one agent without a state, because a user cannot guess its number. */
const emptyLines = ({ agents }: Plan, { heldBy }: SwarmPlayed): string[] => {
  for (let agent = 0; agent < agents; agent++) {
    if (heldBy(agent).version === 0) return [`the first agent with version 0 is agent ${agent}`];
  }
  return [];
};

const prove = (
  plan: Plan,
  played: SwarmPlayed,
  agent: number,
  file: string | undefined,
): Addition => {
  if (played.interrupted) return { lines: ['no proof: the run was stopped'], fields: {} };
  const reportOf = (each: number): Report => {
    const { version, id } = played.heldBy(each);
    return { agent: each, version, id };
  };
  const { publicKey, sign } = aggregatorOf(replayWords(plan));
  const proof = proveReport(plan.agents, reportOf, agent, sign);
  const [report, key] = [reportOf(agent), toHex(publicKey)];
  const replaced = file === undefined ? [] : writeNamedFile('proof', file, proof);
  return {
    lines: [
      '',
      `audit: ${stateOf(report)}`,
      ...(report.version === 0 ? [] : emptyLines(plan, played)),
      `proof: ${proof.length} bytes, ${file === undefined ? 'not written; add "proof FILE"' : `in ${printable(file)}`}`,
      `public key of the aggregator: ${key}`,
      ...(file === undefined
        ? []
        : [`check it: npm run swarm check ${quoted(printable(file))} key ${key}`]),
    ],
    fields: { audit: { ...report, bytes: proof.length, key } },
    replaced,
  };
};

const audit = (args: ParsedArgs): Promise<number> => {
  const plan = readPlan(args);
  if (plan.agents > AUDIT_AGENTS_MAX) {
    throw new Fault(
      'usage',
      `audit: expected at most ${grouped(AUDIT_AGENTS_MAX)} agents, got ${grouped(plan.agents)}; type fewer agents, or leave out "audit"`,
    );
  }
  const agent = wholeNumber(args, 'audit', 0, [0, plan.agents - 1]);
  return runPlan(args, plan, (played) => prove(plan, played, agent, args.values.get('proof')));
};

export const auditing: SwarmForm = {
  word: 'audit',
  summary:
    'npm run swarm [AGENTS] audit AGENT [OPTIONS]: runs the gossip, and then proves the state of one agent.',
  optionSpec: {
    audit: { value: 'AGENT', summary: 'the number of the agent, from 0' },
    proof: { value: 'FILE', summary: 'writes the proof to a file' },
  },
  borrowed: Object.keys(spreading.optionSpec),
  examples: { 'npm run swarm 1000000 audit 4711 proof 4711.proof': 'a proof of 752 bytes' },
  run: audit,
};

const keyIn = ({ values }: ParsedArgs): Uint8Array => {
  const text = values.get('key');
  if (text === undefined) {
    throw new Fault('usage', '"check" needs "key HEX": the public key that "audit" printed');
  }
  const digits = text.toLowerCase();
  if (isHash(digits)) return fromHex(digits);
  const got = text.length === 64 ? 'other characters' : `${text.length} characters`;
  throw new Fault('usage', `key: expected the 64 hex digits that "audit" printed, got ${got}`);
};

const readProof = (file: string): Promise<Uint8Array> =>
  readAll(createReadStream(file), PROOF_BYTES_MAX).catch((error: unknown) => {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    const cause = isMissing ? 'there is no such file' : messageOf(error);
    throw new Fault('store_failed', `check: ${file} cannot be read: ${cause}`);
  });

const check = async (args: ParsedArgs): Promise<number> => {
  const [stray] = args.rest;
  if (stray !== undefined) {
    throw new Fault('usage', `"${stray}" cannot be used with "check"; type "check FILE key HEX"`);
  }
  const file = args.values.get('check')!;
  const opened = openAudit(verifierOf(keyIn(args)), 0, await readProof(file));
  if (opened.ok) {
    if (wantsJson(args)) printJson({ ok: true, ...opened.value });
    else {
      printLine(`valid: the owner of this key signed that ${stateOf(opened.value)}`);
      printLine('The proof does not show that this is true, or that other agents agree.');
      printLine('The key is simulated: everybody who knows the words of the run can sign with it.');
    }
    return EXIT.ok;
  }
  const reason = `${file} is refused: ${opened.reason}`;
  if (wantsJson(args)) printJson({ ok: false, status: opened.status, reason });
  else printError(`${opened.status}: ${printable(reason)}`);
  giveReason(reason);
  return EXIT.failed;
};

export const checking: SwarmForm = {
  word: 'check',
  summary:
    'npm run swarm check FILE key HEX: checks a proof, without a run. If the proof is refused, the exit code is 1.',
  optionSpec: {
    check: { value: 'FILE', summary: 'the file with the proof' },
    key: { value: 'HEX', summary: 'the public key of the aggregator' },
  },
  borrowed: ['json', 'envelope'],
  examples: {},
  run: check,
};

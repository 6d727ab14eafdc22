/** Replays the failing input that a token identifies (see `token.ts`), on the code that failed or on any other code. */
import { Fault } from '#contracts/faults.ts';
import type { GraderHost, HostFiles } from './host.ts';
import type { Check, TraceLine } from '#checkpoint';
import { judgeReply, withSources } from './judge.ts';
import { checkOf } from './known.ts';
import type { Replay, StandIn } from './result.ts';
import type { Runner } from './runner.ts';
import { confirmedCause, standInsOf } from './slips.ts';
import { answersProblemFor, isEarlierFolder } from './subject.ts';
import { drawFor, type LoadedCode, type Seeds, type Target } from './target.ts';
import { readToken, type Token } from './token.ts';
import { printedIn, type Reply } from './wire.ts';
import { withLoaded } from './with-loaded.ts';

export type ReplayRequest = Target & {
  /** The learner's seed. It must be the seed that was used for grading. */
  readonly ownSeed: string;
};

/** Returns the input that a token identifies, and the answer in the token if the check stores answers. */
export const inputOf = (
  files: HostFiles,
  check: Check,
  { seed, choices }: Token,
  { ownSeed, folder }: ReplayRequest,
): Omit<ReplayInput, 'check'> => {
  const seeds = { seed, ownSeed };
  if (check.written) return { seeds, input: check.written.read(choices) };
  const [index, ...path] = choices;
  const gone = () =>
    new Fault(
      'usage',
      `check ${check.id} has no such input: the token comes from another version of the kit, or another learner`,
    );
  const inputs = check.inputs(drawFor(check, seeds, isEarlierFolder(files, folder)));
  if (index! >= inputs.length) throw gone();
  if (check.kept && path.length > 0) {
    return { seeds, input: inputs[index!], answer: check.kept.read(path) };
  }
  const input = path.reduce<unknown>((larger, choice) => {
    const smaller = check.smaller?.(larger) ?? [];
    if (choice >= smaller.length) throw gone();
    return smaller[choice];
  }, inputs[index!]);
  return { seeds, input };
};

const HELD =
  'passed this time: it was too slow before, or a variable outside the function remembered earlier inputs, or an upgrade has changed the checks';

/** Returns all events, with the finding's bad event marked. If that event is not among them, it is inserted. */
const marked = (
  events: readonly TraceLine[],
  trace: readonly TraceLine[] = [],
): readonly TraceLine[] => {
  const place = trace.findIndex(({ bad }) => bad);
  const bad = trace[place];
  if (!bad) return events;
  const placeOf = (line: TraceLine | undefined): number =>
    events.findIndex(({ atMs, text }) => line && text === line.text && atMs === line.atMs);
  // Several events can have the same text, so a mark that `describe` has set comes first.
  const described = events.findIndex((event) => event.bad && event.text === bad.text);
  const at = described >= 0 ? described : placeOf(bad);
  if (at >= 0) return events.with(at, bad);
  // An event that never happened goes at the end. An event without a `mark` follows its predecessor in the trace.
  const before = bad.mark === undefined ? placeOf(trace[place - 1]) : -1;
  return events.toSpliced(before < 0 ? events.length : before + 1, 0, bad);
};

/** One input of a check, and the answer that a token has stored for it, if any. */
export interface ReplayInput {
  readonly check: Check;
  /**
   * The seeds of the run that produced the input. They determine the stand-ins: the reference's functions that replace
   * faulty ones.
   */
  readonly seeds: Seeds;
  readonly input: unknown;
  readonly answer?: unknown;
}

/** Runs the loaded code on the input. If the token stored an answer, returns that answer without running the code. */
export const replyTo = async (
  runner: Runner,
  { check, input, answer }: ReplayInput,
  standIns: readonly StandIn[],
): Promise<Reply> => {
  if (answer !== undefined) return { kind: 'observed', observation: answer };
  for await (const reply of runner.observe(check.id, [input], [], standIns)) return reply;
  throw new Error('a request was not answered');
};

/** Finds the stand-ins. Under a debugger another child does that, so that only the token's input hits a breakpoint. */
const standInsIn = async (
  host: GraderHost,
  loaded: LoadedCode,
  { check, seeds }: ReplayInput,
  terms: ReplayRequest,
): Promise<readonly StandIn[]> => {
  const find = (each: LoadedCode) => standInsOf({ loaded: each, check, seeds });
  if (!terms.debug || !check.uses) return find(loaded);
  const found = await withLoaded(host, { ...terms, debug: false }, find);
  return found.ok ? found.value : [];
};

const run = async (
  host: GraderHost,
  loaded: LoadedCode,
  scene: ReplayInput,
  sameCode: boolean,
  terms: ReplayRequest,
) => {
  const { code, runner } = loaded;
  const { check, seeds, input } = scene;
  const problem = answersProblemFor(code.subject, check);
  if (problem && scene.answer === undefined) {
    return { verdict: 'fail' as const, reason: problem.reason, where: problem.where, events: [] };
  }
  const standIns = await standInsIn(host, loaded, scene, terms);
  const reply = await replyTo(runner, scene, standIns);
  const judgement = judgeReply(code, check, input, reply);
  const observation = reply.kind === 'observed' ? reply.observation : undefined;
  const finding = 'finding' in judgement ? judgement.finding : undefined;
  const described = reply.kind === 'observed' && check.describe?.(input, observation);
  const events = described
    ? marked(withSources(code, described), finding?.trace)
    : (finding?.trace ?? []);
  const seen = { events, ...printedIn(reply), ...(standIns.length > 0 && { standIns }) };
  if (judgement.verdict === 'pass') {
    return { verdict: 'pass' as const, ...seen, ...(sameCode && { reason: HELD }) };
  }
  const cause = terms.debug
    ? undefined
    : await confirmedCause({ input, reply, judgement }, { loaded, check, seeds }, standIns);
  return { ...seen, ...judgement, ...(cause && { reportedBy: cause.check }) };
};

/**
 * Runs the input that a token identifies, and judges the outcome.
 *
 * @throws Fault `usage` if the token is damaged, or names no input of this lab.
 * @throws Error if an edit does not apply, or the kit script does not start.
 */
export const replayOn = async (
  host: GraderHost,
  text: string,
  terms: ReplayRequest,
): Promise<Replay> => {
  const token = readToken(text);
  const check = checkOf(await terms.lab.checkpoint(), token.check);
  if (!check) throw new Fault('usage', `lab ${terms.lab.number} has no check ${token.check}`);
  const asked = inputOf(host.files, check, token, terms);
  const isKept = asked.answer !== undefined && { isKept: true };
  const head = { check: check.id, law: check.law, ...isKept };
  const isSame = (code: string) => code.startsWith(token.code);

  const replayed = await withLoaded(host, terms, async (loaded) => {
    const sameCode = isSame(loaded.bundle.code);
    return {
      ...head,
      sameCode,
      ...(await run(host, loaded, { check, ...asked }, sameCode, terms)),
    };
  });
  if (replayed.ok) return replayed.value;
  const { reason, where } = replayed.problem;
  return {
    ...head,
    verdict: 'fail',
    sameCode: false,
    reason,
    ...(where && { where }),
    events: [],
  };
};

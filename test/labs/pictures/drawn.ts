/** Draws mutants and correct programs of a lab as `html` does, with the code in a real child. */
import type { Drawing, Graph, Timeline } from '#reference/picture/drawing.ts';
import { findLab } from '#labs/catalog.ts';
import { gradeCheck } from '#labs/harness/grading/check.ts';
import { illustrate } from '#labs/harness/grading/illustration.ts';
import { diskFiles } from '#labs/harness/grading/node/files.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { inputOf } from '#labs/harness/grading/replay.ts';
import type { CheckResult } from '#labs/harness/grading/result.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { drawFor, type LoadedCode, type Source } from '#labs/harness/grading/target.ts';
import { readToken } from '#labs/harness/grading/token.ts';
import { withLoaded } from '#labs/harness/grading/with-loaded.ts';
import { createSharedChild } from '#labs/harness/matrix/grade-seeds.ts';
import { mutantsOf, solutionOf } from '#labs/harness/matrix/subjects.ts';

/** Call `close` after the last drawing. */
export const openPictures = async (number: string, seed = '1') => {
  const lab = findLab(number)!;
  const { checks } = await lab.checkpoint();
  const pictures = await lab.pictures!();
  const all = await mutantsOf(lab);
  const seeds = { seed, ownSeed: `own${seed}` };
  const solution = { folder: solutionOf(lab) };
  const child = createSharedChild();
  const checkOf = (id: string) => checks.find((check) => check.id === id)!;

  const using = async <Value>(
    source: Source & { edits?: readonly Edit[] },
    use: (loaded: LoadedCode) => Promise<Value>,
  ) => {
    const open = source.reference ? undefined : child.open;
    const used = await withLoaded(nodeHost, { lab, subject: 'drawn', ...source }, use, [], open);
    if (!used.ok) throw new Error(used.problem.reason);
    return used.value;
  };

  const drawn = async (loaded: LoadedCode, id: string, asked: { input: unknown }) => {
    const check = checkOf(id);
    const shown = await illustrate(
      loaded,
      { check, seeds, ...asked },
      pictures.checks[id]!,
      String,
    );
    return { id, law: check.law, input: asked.input, ...shown };
  };

  /** The smallest failing input of a check, for the solution with these edits; undefined if the check passes. */
  const failure = (id: string, edits: readonly Edit[], known?: CheckResult) =>
    using({ ...solution, edits }, async (loaded) => {
      const { token } = known ?? (await gradeCheck(loaded, checkOf(id), seeds));
      const terms = { lab, subject: 'drawn', ...solution, ...seeds };
      if (token === undefined) return undefined;
      return drawn(loaded, id, inputOf(diskFiles, checkOf(id), readToken(token), terms));
    });

  /** What a program does with inputs of these checks; without an input, with the example. */
  const runs = (asked: readonly { id: string; input?: unknown }[], source: Source = solution) =>
    using(source, async (loaded) => {
      const shown = [];
      for (const { id, input } of asked) {
        const inputs = input === undefined ? checkOf(id).inputs(drawFor(checkOf(id), seeds)) : [];
        const chosen = input ?? pictures.checks[id]!.example?.(inputs) ?? inputs[0];
        shown.push(await drawn(loaded, id, { input: chosen }));
      }
      return shown;
    });

  return {
    lab,
    pictures,
    checkOf,
    failure,
    runs,
    /** The mutants whose first failing check has a picture. */
    mutants: all.filter(({ killedBy, remark }) => !remark && killedBy in pictures.checks),
    async mutant(name: string) {
      const { killedBy, edits } = all.find((mutant) => mutant.name === name)!;
      return (await failure(killedBy, edits))!;
    },
    showcase: async () => (await runs([{ id: pictures.showcase }]))[0]!,
    close: () => child.close(),
  };
};

type Drawn = { readonly drawings: readonly Drawing[] };

export const graphsIn = ({ drawings }: Drawn) =>
  drawings.filter((drawing): drawing is Graph => drawing.kind === 'graph');

export const timelinesIn = ({ drawings }: Drawn) =>
  drawings.filter((drawing): drawing is Timeline => drawing.kind === 'timeline');

/** Each marked box or event with its note: `ann#2: expected over_limit`. */
export const marksIn = (drawn: Drawn) =>
  [
    ...graphsIn(drawn).flatMap(({ boxes }) => boxes.map(({ name, wrong }) => [name, wrong])),
    ...timelinesIn(drawn).flatMap(({ rows }) => rows.map(({ text, wrong }) => [text, wrong])),
  ].flatMap(([name, wrong]) => (wrong === undefined ? [] : [`${name}: ${wrong}`]));

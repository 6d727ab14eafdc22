/**
 * Finds the references of the labs on a protocol. Such a lab judges a run by laws, so its checks rarely need the
 * reference, and a student could hand that file in as it is.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { buildSync, type Metafile, transformSync } from 'esbuild';
import { Fault } from '#contracts/faults.ts';

/** The files of the references, as paths from the root of the kit. */
export interface Protocols {
  /** The files that nothing else in a handout imports. */
  readonly unused: readonly string[];
  /** The files that a check or a chapter's program imports. */
  readonly used: readonly string[];
}

type Graph = Metafile['inputs'];
type Import = Graph[string]['imports'][number];

const CATALOG = 'labs/catalog.ts';
const REFERENCE_FIELD = /\breference:\s*\{(?:[^{}]|\{[^{}]*\})*\}/g;
/** Matches the fields with which the grader runs a checkpoint's `reference`: for stand-ins, and for `versus`. */
const COMPARING_FIELD = /[{,]\s*(?:uses|versus)\s*[:,}]/;

/** The imports of these files and of all that they import. Undefined if one does not build. */
const graphOf = (root: string, files: readonly string[]): Graph | undefined => {
  try {
    return buildSync({
      absWorkingDir: root,
      entryPoints: files.map((file, index) => ({ in: `./${file}`, out: String(index) })),
      outdir: 'unwritten',
      write: false,
      bundle: true,
      splitting: true,
      metafile: true,
      format: 'esm',
      platform: 'node',
      packages: 'external',
      logLevel: 'silent',
    }).metafile.inputs;
  } catch {
    return undefined;
  }
};

/** Those of a checkpoint's imports that only fill its field `reference`. */
const onlyForField = (text: string, imports: readonly Import[]): readonly Import[] => {
  // esbuild drops an import whose names are not used.
  const codeOf = (source: string): string => transformSync(source, { loader: 'ts' }).code;
  const code = codeOf(codeOf(text).replaceAll(REFERENCE_FIELD, 'reference: {}'));
  return imports.filter(({ path, original = path }) => !code.includes(`"${original}"`));
};

/**
 * Returns the references of the labs on a protocol among these files. A reference is what the catalog or the checkpoint
 * names as one, or what is called `reference`, with its helpers in the lab's folder.
 *
 * Throws Fault `usage` if a checkpoint imports a reference that no check uses. The handout would not start without that
 * file, and an edited checkpoint would give its results another hash than the teacher's.
 *
 * @param files paths from the root of the kit
 * @param programs the programs of the chapters
 */
export const protocolsAmong = (
  root: string,
  files: readonly string[],
  programs: readonly string[],
): Protocols => {
  const textOf = (file: string): string => readFileSync(join(root, file), 'utf8');
  const sourcesBeside = (checkpoint: string): readonly string[] =>
    files.filter(
      (file) => file.startsWith(`${posix.dirname(checkpoint)}/`) && /\.[cm]?[jt]s$/.test(file),
    );
  const checkpoints = files
    .filter((file) => /^labs\/[^/]+\/checkpoint\.ts$/.test(file))
    .filter((file) =>
      sourcesBeside(file).some((each) => textOf(each).includes('/protocol-world/')),
    );
  const given = files.filter((file) => /^labs\/[^/]+\/given\.ts$/.test(file));
  const starts = [CATALOG, ...given, ...programs];
  const graph = checkpoints.length > 0 && graphOf(root, starts);
  // If the labs do not build, `checkStarts` refuses the handout with the cause.
  if (!graph) return { unused: [], used: [] };

  const idle = checkpoints
    .filter((file) => !sourcesBeside(file).some((each) => COMPARING_FIELD.test(textOf(each))))
    .flatMap((checkpoint) =>
      onlyForField(textOf(checkpoint), graph[checkpoint]?.imports ?? []).map((edge) => ({
        checkpoint,
        edge,
      })),
    );
  const needed = new Set(starts);
  // The loop also visits the files that it adds.
  for (const file of needed) {
    for (const each of graph[file]?.imports ?? [])
      if (!idle.some(({ edge }) => edge === each)) needed.add(each.path);
  }

  const sources = checkpoints
    .flatMap(sourcesBeside)
    .filter((file) => !/\/(?:stub\/|given\.ts$)/.test(file));
  const leak = idle.find(({ edge }) => sources.includes(edge.path) && !needed.has(edge.path));
  if (leak) {
    throw new Fault(
      'usage',
      `no handout was made, because students would get ${leak.edge.path}, which solves its lab and which no check uses. In ${leak.checkpoint}, write "reference: {}," and delete the import of that file. The file can stay where it is. Then type this command again`,
    );
  }

  const catalog = textOf(CATALOG);
  const named = sources.filter(
    (file) =>
      /\/reference[./]/.test(file) ||
      (catalog.includes(file) && !checkpoints.includes(file)) ||
      idle.some(({ edge }) => edge.path === file),
  );
  const imported = Object.keys(graphOf(root, named) ?? {}).filter((file) => sources.includes(file));
  return {
    unused: [...new Set([...named, ...imported])].filter((file) => !needed.has(file)),
    used: named.filter((file) => needed.has(file)),
  };
};

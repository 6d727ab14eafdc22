/**
 * The contracts of a host: everything that the grader needs from the machine that it runs on.
 *
 * `node/` implements them with processes and the disk. `labs/workbench/grader/` implements them with Web Workers and
 * files in memory. The other files of this folder get a host as an argument, and do no I/O themselves.
 */
import type * as esbuild from 'esbuild';
import type { MemoryMeter } from '../checks/memory.ts';
import type { Counter } from '../checks/step-counter.ts';
import type { Sandbox } from '../context/sandbox.ts';
import type { BuiltIn } from './child/built-ins.ts';
import type { ChildRequest, ChildExit, Limits, ChildMessage, Script } from './wire.ts';

/** The host, as the grader sees it. */
export interface GraderHost {
  /** The host's name for messages: `this browser`. */
  readonly name: string;
  /** The number of children (processes or workers that run the code under test) that can run at the same time. */
  readonly cores: number;
  readonly files: HostFiles;
  readonly bundler: HostBundler;
  /**
   * Returns the path or URL of a child's script.
   *
   * @param checkpoint The module whose checks the child runs, as a path from the kit's root.
   * @param isAmongOthers Whether the child also needs the adapters of other labs.
   */
  childScript(checkpoint: string, isAmongOthers: boolean): Promise<string>;
  startChild(options: ChildOptions): Child;
  /** Turns an error that the machine caused, such as a full disk, into Fault `environment`. Others stay as they are. */
  explain(error: unknown): unknown;
}

/** Read access to the learner's files and to the kit. All paths are absolute. */
export interface HostFiles {
  /** The folder of the kit. */
  readonly root: string;
  exists(path: string): boolean;
  isFile(path: string): boolean;
  /** Lists the names in a folder. The list is empty if the folder cannot be read. */
  list(folder: string): readonly string[];
  /** Follows symbolic links. */
  realPath(path: string): string;
  /** Decodes a source file. Every line of the result ends in `\n`. */
  readText(file: string): Promise<string>;
  /** Reads a file synchronously. Returns '' if the file cannot be read. */
  readTextOrEmpty(file: string): string;
  /** Returns the `file:` URL by which stack traces name a script. */
  urlOf(file: string): string;
}

/** Maps a position in a bundle to its source. Lines and columns count from 1, as in a stack trace. */
export type SourceLookup = (
  line: number,
  column: number,
) => { readonly file: string; readonly line: number } | undefined;

/** The host's esbuild, which must find the kit's own files by itself. */
export interface HostBundler {
  context(
    options: esbuild.BuildOptions & { readonly plugins: esbuild.Plugin[] },
  ): Promise<esbuild.BuildContext>;
  transform(text: string, options: esbuild.TransformOptions): Promise<esbuild.TransformResult>;
  readSourceMap(json: string): SourceLookup;
}

export interface ChildOptions {
  /** The child's script, from `childScript`. */
  readonly kit: string;
  /** The numbers of the other labs whose adapters the child loads. */
  readonly others: readonly string[];
  readonly limits: Limits;
  /** Whether the child waits for a debugger, and has no time limit. */
  readonly debug: boolean;
  readonly sandbox?: Sandbox;
  readonly traps?: readonly BuiltIn[] | undefined;
}

/** A process or a worker that runs the code under test. */
export interface Child {
  send(request: ChildRequest): void;
  /**
   * Waits for the next message, or reports how the child died. A child that exceeds the time limit is ended.
   *
   * @throws Error if the machine could not start the child, or has ended it.
   */
  next(limitMs: number): Promise<ChildMessage | ChildExit>;
  end(): void;
}

/** The host, as the child sees it. These functions must still work when `closeRealm` has removed the globals. */
export interface ChildHost {
  /** Sends one message to the grader. */
  send(json: string): void;
  /** Compiles a bundle. Each call of the result runs its modules again. Only trusted code gets a `require`. */
  compile(
    script: Script,
    isTrusted: boolean,
  ): (standIns?: readonly unknown[], counter?: Counter) => unknown;
  /** Calls `act` in a later turn of the event loop, when unhandled rejections have been reported. */
  nextTurn(act: () => void): void;
  /** Rewrites a stack trace in the format of V8, where each bundle has its `filename`. */
  toV8Stack(stack: string): string;
  /** The host's memory meter. Without one, an input that measures memory gets the verdict `environment`. */
  readonly memoryMeter: MemoryMeter | undefined;
  /** The missing built-ins whose use the child reports. */
  readonly traps: readonly BuiltIn[];
  /** Whether a debugger is attached. It must not step into the wrappers that charge for built-ins. */
  readonly isDebugged: boolean;
}

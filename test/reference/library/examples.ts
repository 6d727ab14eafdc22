/** The examples of `reference/library/README.md`, for tests that compile and run them. */
import { textOf } from '#test/support/text.ts';

/** One example of the page. */
export interface Example {
  /** The path that it is about: `clocks` for `murmuration-kit/clocks`. */
  readonly path: string;
  /** The path, and a number from the second example on: `clocks-2`. */
  readonly name: string;
  /** A module in TypeScript. */
  readonly code: string;
  /** Exactly what it prints. */
  readonly output: string;
  /** The expected exit code: 1 for a test that is meant to fail. */
  readonly exitCode: number;
}

const SECTION = /^## murmuration-kit\/([a-z]+)\n((?:(?!## ).*\n)*)/gm;
const EXAMPLE = /^```ts\n([^]*?)^```\n\n```text\n([^]*?)^```$/gm;

const examplesIn = ([, path = '', section = '']: readonly string[]): readonly Example[] =>
  Array.from(section.matchAll(EXAMPLE), ([, code = '', output = '']) => ({
    code,
    output,
    exitCode: code.includes('process.exitCode = 1') ? 1 : 0,
  })).map((example, place) => ({
    path,
    name: place === 0 ? path : `${path}-${place + 1}`,
    ...example,
  }));

/** Every example, in the order of the page. */
export const examples: readonly Example[] = Array.from(
  textOf('reference/library/README.md').matchAll(SECTION),
).flatMap(examplesIn);

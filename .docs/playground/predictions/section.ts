/** Finds the parts of the section "Predict Before You Code" in the Markdown of a chapter. */
import type { Page } from '../../../labs/harness/book/contents.ts';

/** What answers the question. */
export type Experiment =
  | { readonly kind: 'program'; readonly file: string }
  | { readonly kind: 'schedule'; readonly names: string; readonly steps: string }
  | { readonly kind: 'swarm'; readonly words: string };

/** The parts of a section. Texts are Markdown. */
export interface Section {
  readonly chapter: Page;
  /** Of the chapter: `08`. */
  readonly number: string;
  readonly question: string;
  readonly experiment: Experiment;
  /** The output that the chapter quotes. It is empty for a swarm. */
  readonly quoted: string;
  readonly explanation: string;
}

/** The first line of the section. */
export const HEADING = /^## Predict Before You Code\n/m;
const PARTS = /^(.*?)<details>\n<summary>.*?<\/summary>(.*?)<\/details>(.*)/s;
const QUOTE = /<!-- (?:ran|played).*? -->\s+```text\n(.*?)```/s;
/** A command at the end of a text. The page has a button in its place. */
const LAST_COMMAND = /:\n\n {4}np[mx] .*\s*$/;
/** A paragraph about how to run or change the program. A visitor has no copy of the kit. */
const HOW_TO_RUN = /^(?:Th(?:is|e) program |These commands |To change | {4}np[mx] )/;
/** The first paragraph of the section that follows, without a remark in brackets at its end. */
const TRAP = /^\s*### The trap\n\n(.*?)(?:\s\([^)]*\))?\n\n/s;

const experimentOf = (question: string, answer: string): Experiment | undefined => {
  const [, file] = /<!-- ran(?:, figures vary)?: (\S+) -->/.exec(answer) ?? [];
  if (file) return { kind: 'program', file };
  const [, names, steps] = /<!-- played: (.+?) \| (.+?) -->/.exec(answer) ?? [];
  if (names && steps) return { kind: 'schedule', names, steps };
  const [, words] = /^ {4}npm run swarm (.+)$/m.exec(question) ?? [];
  return words ? { kind: 'swarm', words } : undefined;
};

/** The text of the answer. If it explains nothing, the chapter does so in "The trap". */
const explanationOf = (answer: string, rest: string): string => {
  const paragraphs = answer.replace(QUOTE, '').split(/\n{2,}/);
  const explanation = paragraphs.filter((text) => !HOW_TO_RUN.test(text)).join('\n\n');
  return explanation.trim() === '' ? (TRAP.exec(rest)?.[1] ?? '') : explanation;
};

const numberOf = ({ path }: Page): string | undefined => /^modules\/(\d\d)-/.exec(path)?.[1];

/**
 * The section of a page, if the page is a chapter that has one.
 *
 * @throws Error if the section does not say what to run.
 */
export const sectionOf = (chapter: Page): Section | undefined => {
  const number = numberOf(chapter);
  const [, text] = chapter.text.replaceAll('\r\n', '\n').split(HEADING);
  if (number === undefined || text === undefined) return undefined;
  const [, question = '', answer = '', rest = ''] = PARTS.exec(text.split(/^## /m)[0]!) ?? [];
  const experiment = experimentOf(question, answer);
  if (!experiment) {
    throw new Error(
      `${chapter.path}: the playground cannot play the prediction. It needs <details> with a <summary>, and ` +
        'a comment "ran:" or "played:" in it, or a command "npm run swarm" before it',
    );
  }
  return {
    chapter,
    number,
    question: question.replace(LAST_COMMAND, '.'),
    experiment,
    quoted: QUOTE.exec(answer)?.[1] ?? '',
    explanation: explanationOf(answer, rest),
  };
};

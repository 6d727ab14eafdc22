/** Finds the parts of the predictions in the Markdown of the chapters. */
import type { Page } from '../../../labs/harness/book/contents.ts';

/** What answers the question. */
export type Experiment =
  | { readonly kind: 'program'; readonly file: string }
  | { readonly kind: 'schedule'; readonly names: string; readonly steps: string }
  | { readonly kind: 'swarm'; readonly words: string };

/** The parts of a section. Texts are Markdown. */
export interface Section {
  readonly chapter: Page;
  /** The number in the name of the chapter's file: `08`. */
  readonly number: string;
  /** The number, with a letter from its second prediction on: `17b`. */
  readonly id: string;
  /** The heading of the section, without its `##`. */
  readonly heading: string;
  readonly question: string;
  readonly experiment: Experiment;
  /** The output that the chapter quotes. Of a swarm it has a part at most. */
  readonly quoted: string;
  readonly explanation: string;
}

/** A chapter can have several predictions. All but one then have a title. */
const SECTION = /^(Predict Before You (?:Code|Run: [^\n]+))\n(.*)/s;
const PARTS = /^(.*?)<details>\n<summary>.*?<\/summary>(.*?)<\/details>(.*)/s;
const QUOTE = /<!-- (?:ran|played|from the code).*? -->\s+```text\n(.*?)```(?:\s+<!-- end -->)?/s;
/** A command at the end of a text. The page has a button in its place. */
export const LAST_COMMAND = /:\n\n {4}np[mx] .*\s*$/;
/** A paragraph about how to run or change the program. A visitor has no copy of the kit. */
const HOW_TO_RUN = /^(?:Th(?:is|e) program |These commands |To change | {4}np[mx] )/;
/** The first paragraph of the section that follows, without a remark in brackets at its end. */
const TRAP = /^\s*### The trap\n\n(.*?)(?:\s\([^)]*\))?\n\n/s;

/** What a question and its answer say to run, if anything. */
export const experimentOf = (question: string, answer: string): Experiment | undefined => {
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

const rankOf = (part: string): number => (part.startsWith('Predict Before You Code') ? 0 : 1);

const partsOf = (
  chapter: Page,
  text: string,
): Pick<Section, 'question' | 'experiment' | 'quoted' | 'explanation'> => {
  const [, question = '', answer = '', rest = ''] = PARTS.exec(text) ?? [];
  const experiment = experimentOf(question, answer);
  if (!experiment) {
    throw new Error(
      `${chapter.path}: the playground cannot play the prediction. It needs <details> with a <summary>, and ` +
        'a comment "ran:" or "played:" in it, or a command "npm run swarm" before it',
    );
  }
  return {
    question: question.replace(LAST_COMMAND, '.'),
    experiment,
    quoted: QUOTE.exec(answer)?.[1] ?? '',
    explanation: explanationOf(answer, rest),
  };
};

/**
 * The predictions of those pages that are chapters. A teacher's chapter may have the number of another one.
 *
 * @throws Error if a section does not say what to run.
 */
export const sectionsIn = (pages: readonly Page[]): Section[] => {
  const sections: Section[] = [];
  for (const chapter of pages) {
    const number = numberOf(chapter);
    // The prediction of a lab keeps the bare number wherever it stands, because teachers have links to it.
    const parts = chapter.text.split(/^## /m).sort((a, b) => rankOf(a) - rankOf(b));
    for (const part of parts) {
      const [, heading, text = ''] = SECTION.exec(part) ?? [];
      if (number === undefined || heading === undefined) continue;
      const earlier = sections.filter((section) => section.number === number).length;
      const id =
        earlier === 0 ? number : number + String.fromCodePoint('a'.codePointAt(0)! + earlier);
      sections.push({ chapter, number, id, heading, ...partsOf(chapter, text) });
    }
  }
  return sections;
};

/** Lab pages, hints and findings name commands of the terminal. This file names the parts of the workbench in their place. */

/** A table of commands keeps them. */
const PARTS: readonly (readonly [command: RegExp, part: string])[] = [
  [
    /(?<!\| `?)([`"]?)npm run lab \d+ questions(?: \d+\.\d+)?(?: ann| html)?\1/g,
    'the Questions tab',
  ],
  [/(?<!\| )`npm run lab \d+ html`/g, 'the workbench'],
  [/`npm run lab \d+ all`/g, 'the result of the check'],
  [/`npm run lab replay TOKEN`/g, 'the button "Whole trace"'],
  [/`npm run lab \d+`/g, 'the Check button'],
];

const SENTENCE_START = /(?:^|\.\s+|\n\n)$/;

export const inPageWords = (text: string): string =>
  PARTS.reduce(
    (before, [command, part]) =>
      before.replaceAll(command, (...match: unknown[]) =>
        SENTENCE_START.test(before.slice(0, match.at(-2) as number)) ? `T${part.slice(1)}` : part,
      ),
    text,
  );

/** A link to this fragment opens the steps for moving to the terminal. */
export const TERMINAL = '_terminal';

/** Rewrites the Markdown of a lab. Each command that the workbench has no part for gets a link to the terminal. */
export const lessonInPageWords = (markdown: string): string =>
  inPageWords(
    markdown
      .replace(
        /Then\stype\s`npm run lab \d+`[^.]*\./,
        'Then press **Check** to run the tests, called _checks_.',
      )
      .replace(/(?<=\[the\scommands)\]/, ' of the terminal]')
      .replace(/run\sthat\scommand\sagain/, 'check again'),
  ).replaceAll(/`npm run [^`\n]+`(?!\])/g, `$& (<a href="#${TERMINAL}">in the terminal</a>)`);

/**
 * Shows one lab on the screen of `npm run lab watch`: its latest verdict, its progress, and the output of a pressed
 * key.
 */
import type { CommandContext } from '../../context/context.ts';
import { field, hanging, type Paint } from '../../context/layout.ts';
import { errorOutputOf } from '../../context/trouble.ts';
import { linesOf } from '../grade-lab.ts';
import { UNTRIED } from '../../learner/remember.ts';
import { knownOf } from '../next-step.ts';
import { statusOf } from '../../learner/progress.ts';
import { firstOpen, verdictOf } from '../../verdict/verdict.ts';
import { firstLines, paintVerdict } from '../verdict/headline.ts';
import { TYPE_ROWS, typeLines, type TypeFinding } from '../verdict/types.ts';
import { commandPrompt } from './command.ts';
import { keysFor, type Key, type Leaving, type Situation } from './keys.ts';
import type { Report, Watched } from './regrading.ts';
import type { Screen, View } from './screen.ts';
import { asTypedHere, needsShell, outputLines, withKeys } from './wording.ts';

/** `[###x.....] 3/9 checks`, `1/13 labs passed`. */
const progressItems = ({ verdict: { checks }, known }: Situation, paint: Paint): string[] => {
  const cells = checks.map(({ verdict }) =>
    paintVerdict(verdict, verdict === 'pass' ? '#' : verdict === 'fail' ? 'x' : '.', paint),
  );
  const passed = checks.filter(({ verdict }) => verdict === 'pass');
  const done = known.assigned.filter((lab) => statusOf(known.progressOf(lab)) === 'yours');
  return [
    `[${cells.join('')}] ${passed.length}/${checks.length} checks`,
    `${done.length}/${known.assigned.length} labs passed`,
  ];
};

/** The line `next`, which names the keys to press. If no key helps, it is the `command` with which the verdict ends. */
const nextLines = ({ verdict }: Situation, keys: readonly Key[], command: string): string[] => {
  const open = firstOpen(verdict.checks);
  const advice = keys.flatMap(({ key, advice }) =>
    advice === undefined ? [] : `${key} ${advice}`,
  );
  const isStuck = open ? UNTRIED.includes(open.verdict) : advice.length === 0;
  if (isStuck) return asTypedHere([command]);
  return advice.length === 0 ? [] : field('next', `press ${advice.slice(0, 2).join(', or ')}`);
};

/** What one grading has found so far. */
interface Graded {
  readonly above: string[];
  situation?: Situation;
  keys: readonly Key[];
  types?: TypeFinding;
}

/** The output of a key or of a command. It stays until the next save. */
interface Panel {
  readonly key?: Key;
  readonly lines: string[];
  isBusy?: boolean;
}

export interface LabViewTerms extends Pick<Situation, 'grading' | 'hasPicture'> {
  readonly context: CommandContext;
  readonly screen: Screen;
  /** The output of the command that ran before. */
  readonly output: readonly string[];
  /** Gives the notes that were not shown yet. */
  readonly takeNotes: () => readonly string[];
  readonly leave: (leaving: Leaving) => void;
}

const verdictLines = (grading: Watched, graded: Graded, context: CommandContext): string[] => {
  const { above, situation, keys, types } = graded;
  if (!situation) return above;
  // The footer takes one row more than the prompt of a shell.
  const lines = linesOf(grading, situation.verdict, { ...context, noted: [...above, ''] }, true);
  return [
    ...withKeys([...above, ...lines]),
    ...(types ? typeLines(types, grading.subject.pathOf, context.paint, TYPE_ROWS) : []),
    ...nextLines(situation, keys, lines.at(-1)!),
  ];
};

/** Puts a lab on the screen. Returns what `gradeAtSaves` calls for each grading. */
export const showLab = (terms: LabViewTerms): ((isFirst: boolean) => Report) => {
  const { grading, hasPicture, context, screen, output, takeNotes, leave } = terms;
  let graded: Graded = { above: [], keys: [] };
  let panel: Panel | undefined = output.length > 0 ? { lines: [...output] } : undefined;
  let isGrading = true;
  /** A key that was pressed during a grading is meant for its verdict. */
  let waiting: string | undefined;

  const closePanel = (): void => {
    panel = undefined;
    screen.draw('top');
  };

  const perform = async (key: Key): Promise<void> => {
    const isAgain = panel?.key === key;
    if (key.leaving && (isAgain || !key.show)) return leave(key.leaving);
    const shown: Panel = { key, lines: [], isBusy: true };
    panel = shown;
    const say = (...lines: readonly string[]): void => void shown.lines.push(...lines);
    try {
      await key.show?.({ ...context, say, note: say }, isAgain);
    } catch (error) {
      say(...errorOutputOf(error, context.places, [grading.lab.number, 'watch']).err);
    }
    shown.isBusy = false;
    if (panel === shown) screen.draw(key.place === 'below' ? 'end' : (key.place ?? 'top'));
  };

  const pressOffered = (name: string): void => {
    const key = graded.keys.find((each) => each.key === name);
    // A key that is held down must not start a process for each repetition.
    if (key && !(panel?.isBusy && panel.key === key)) void perform(key);
  };

  const askForCommand = (): void =>
    screen.show(
      commandPrompt(view, (command) => {
        screen.show(view);
        if (command) leave({ to: 'command', command });
      }),
    );

  const view: View = {
    text() {
      if (!panel) return verdictLines(grading, graded, context);
      if (!panel.key) return outputLines(panel.lines);
      const above =
        panel.key.place === 'below' ? [...verdictLines(grading, graded, context), ''] : [];
      return [...above, ...withKeys(panel.lines)];
    },
    status() {
      const lab = `lab ${grading.lab.number}`;
      if (isGrading || panel?.isBusy) return [lab, isGrading ? 'grading ...' : 'working ...'];
      const progress = progressItems(graded.situation!, context.paint);
      return [lab, ...progress, context.paint.faint('watching your files')];
    },
    keys: () => [
      ...graded.keys.map(({ key, label }) => `${key} ${label}`),
      ...(panel && panel.key?.place !== 'below' ? ['Esc back'] : []),
      ': command',
      'q quit',
    ],
    press(key) {
      const name = key.toLowerCase();
      if (name === 'q') {
        leave({ to: 'shell', lines: panel && !panel.key && needsShell(output) ? output : [] });
      } else if (name === ':') askForCommand();
      else if (name === 'escape') closePanel();
      else if (!isGrading) pressOffered(name);
      else if (name.length === 1) waiting = name;
    },
  };
  screen.show(view);
  screen.draw('end');

  return (isFirst) => {
    const own: Graded = { above: [], keys: graded.keys };
    isGrading = true;
    if (!isFirst) closePanel();
    return {
      first(check) {
        own.above.push(...firstLines(check, context.paint));
        graded = own;
        screen.draw();
      },
      verdict(result, notes) {
        own.above.push(...[...takeNotes(), ...notes].flatMap((note) => hanging('', note)));
        const verdict = verdictOf(result, grading.lab);
        own.situation = { grading, verdict, hasPicture, known: knownOf(context) };
        own.keys = keysFor(own.situation, context);
        graded = own;
        isGrading = false;
        if (waiting !== undefined) pressOffered(waiting);
        waiting = undefined;
        screen.draw();
      },
      types(finding) {
        own.types = finding;
        screen.draw(panel?.key?.place === 'below' ? 'end' : undefined);
      },
    };
  };
};

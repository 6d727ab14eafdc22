/** The keys of `watch`: which of them a verdict offers, and what each one does. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { readText } from '../../book/contents.ts';
import type { CommandContext } from '../../context/context.ts';
import { hanging } from '../../context/layout.ts';
import { replay } from '../../grading/grade.ts';
import { graftPlace, hasGraft } from '../../graft/layer-labs.ts';
import { showCase } from '../case.ts';
import { linesOf } from '../grade-lab.ts';
import { hint } from '../hints.ts';
import { labAfter, openGate, type Known } from '../next-step.ts';
import { statusOf } from '../../learner/progress.ts';
import { replayLines } from '../replay.ts';
import { readRequest } from '../request.ts';
import { termsOf } from '../scene.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import type { Command } from './command.ts';
import { withDrawnFailureShrunk } from './drawn-failure.ts';
import type { Watched } from './regrading.ts';

/** A verdict on the screen. */
export interface Situation {
  readonly grading: Watched;
  readonly verdict: Verdict;
  readonly known: Known;
  readonly hasPicture: boolean;
}

/** Where `watch` goes when it leaves a lab. */
export type Leaving =
  | { readonly to: 'lab'; readonly lab: Lab }
  | { readonly to: 'command'; readonly command: Command }
  | { readonly to: 'shell'; readonly lines: readonly string[] };

export interface Key {
  readonly key: string;
  readonly label: string;
  /** Completes "press h ..." in the line `next`. */
  readonly advice?: string | undefined;
  /** Where the key's text is shown: below the verdict, or in its place and scrolled to the top or the end. */
  readonly place?: 'below' | 'top' | 'end';
  /** Prints the key's text. `isAgain` is true if that text is already on the screen. */
  readonly show?: (context: CommandContext, isAgain: boolean) => unknown;
  /** Where the key leads. A key that also has a text leaves only at the second press. */
  readonly leaving?: Leaving;
}

/** Returns a key if that key is useful in this situation. */
type Offer = (situation: Situation, context: CommandContext) => Key | false | undefined;

const isMine = ({ subject }: Watched): boolean => subject.name === 'mine';
const hasPassed = ({ grading, verdict }: Situation): boolean =>
  isMine(grading) && grading.check === undefined && verdict.state === 'passed';

const questionKey: Offer = ({ grading, verdict }) => {
  const open = verdict.shown;
  return (
    open?.asks && {
      key: 'c',
      label: 'question',
      advice: 'to see the question',
      // The question is printed below the events that it is about.
      place: 'end',
      show: (context) =>
        showCase(grading, readRequest([grading.lab.number, 'questions', open.id]), context),
    }
  );
};

const hintKey: Offer = ({ grading, verdict }) => {
  const open = verdict.shown;
  return (
    isMine(grading) &&
    open && {
      key: 'h',
      label: 'hint',
      advice: 'for a hint',
      place: 'below',
      show: (context) => hint(grading.lab, open.id, context, 'both'),
    }
  );
};

const traceKey: Offer = ({ grading, verdict }) => {
  const { token, events = 0 } = verdict.shown ?? {};
  return (
    token !== undefined && {
      key: 't',
      label: 'trace',
      advice: events > 1 ? 'for the whole trace' : undefined,
      async show({ say, paint }) {
        const found = await replay(token, termsOf(grading));
        say(...replayLines(found, { pathOf: grading.subject.pathOf, next: '', paint }));
      },
    }
  );
};

const pictureKey: Offer = ({ grading, verdict, hasPicture }) =>
  hasPicture &&
  !verdict.problem && {
    key: 'p',
    label: 'picture',
    place: 'below',
    async show(context) {
      const { drawResult } = await import('../picture.ts');
      const result = await withDrawnFailureShrunk(grading, verdict);
      await drawResult(result, grading, { form: 'html', to: undefined }, context);
    },
  };

const pageKey: Offer = ({ grading: { lab }, verdict, known }, { places }) => {
  const page = `labs/${lab.name}/README.md`;
  const step = verdict.shown?.step;
  const isUnread = statusOf(known.progressOf(lab)) === 'stub';
  const advice = lab.isWarmUp
    ? step && 'to read what to write'
    : isUnread && "to read the lab's page";
  return (
    existsSync(join(places.root, page)) && {
      key: 'r',
      label: 'read',
      advice: advice || undefined,
      async show(context, isAgain) {
        const { say, paint } = context;
        if (isAgain) await (await import('../read.ts')).openBook(context, page, step?.anchor);
        else say(...hanging('', 'Press r again to read this in the browser.').map(paint.faint));
        const { pageLines } = await import('./page.ts');
        say('', ...pageLines(readText(places.root, page), step?.number ?? 1, paint));
      },
    }
  );
};

const allKey: Offer = ({ grading, verdict }) =>
  !verdict.problem && {
    key: 'a',
    label: 'all',
    show: (context) => context.say(...linesOf({ ...grading, all: true }, verdict, context, true)),
  };

const diffKey: Offer = (situation, { places }) => {
  const { lab, subject } = situation.grading;
  return (
    hasPassed(situation) &&
    existsSync(places.solution(lab)) && {
      key: 'd',
      label: 'diff',
      show: async (context) => (await import('../diff.ts')).diff(lab, subject, context),
    }
  );
};

/**
 * The key `g` after a pass. It runs the gate or the capstone if that comes next, or else the graft (the layer in a real
 * node).
 */
const nodeKey: Offer = (situation) => {
  if (!hasPassed(situation)) return undefined;
  const { known, grading } = situation;
  const keyFor = (label: string, advice: string | undefined, words = label.split(' ')): Key => ({
    key: 'g',
    label,
    advice,
    leaving: { to: 'command', command: { name: 'lab', words } },
  });
  const gate = openGate(known);
  if (gate) return keyFor(`gate ${gate.number}`, `for gate ${gate.number}`);
  const isDone = known.labs.every((lab) => statusOf(known.progressOf(lab)) === 'yours');
  if (isDone && !known.hasCapstone) return keyFor('capstone', 'for the capstone');
  const { grafted } = known.progressOf(grading.lab);
  const advice = grafted ? undefined : `to run your code in ${graftPlace(grading.lab)}`;
  return hasGraft(grading.lab) && keyFor('graft', advice, [grading.lab.number, 'graft']);
};

const nextKey: Offer = (situation) => {
  const { grading, known } = situation;
  const lab = isMine(grading) && labAfter(grading.lab, known);
  if (!lab) return undefined;
  const key: Key = { key: 'n', label: 'next lab', leaving: { to: 'lab', lab } };
  if (hasPassed(situation)) return { ...key, advice: `for lab ${lab.number}` };
  if (grading.lab.isWarmUp) return key;
  const { number } = grading.lab;
  const warning = `Lab ${number} is not finished. Press n again for lab ${lab.number}. To come back, type :${number}`;
  return { ...key, place: 'below', show: ({ say }) => say(...hanging('', warning)) };
};

const OFFERS = [
  questionKey,
  hintKey,
  traceKey,
  pictureKey,
  pageKey,
  allKey,
  diffKey,
  nodeKey,
  nextKey,
];

/** The warm-up has no chapter to read first, so the text of its step comes before a hint. */
const WARM_UP_OFFERS = [...new Set([pageKey, ...OFFERS])];

export const keysFor = (situation: Situation, context: CommandContext): Key[] =>
  (situation.grading.lab.isWarmUp ? WARM_UP_OFFERS : OFFERS).flatMap(
    (offer) => offer(situation, context) || [],
  );

/**
 * Makes the workbench: one page of the site on which a learner does the labs. It needs no server, and works as a file.
 *
 *   page/        what the learner sees
 *   editor/      CodeMirror, which asks the worker of types/
 *   types/       TypeScript's language service, in a worker
 *   work/        the learner's files: in the browser's storage, and in zip files
 *   grader/      the grader's host for a browser
 *   stand-ins/   replacements for modules of Node.js
 *   build/       runs in Node.js, and makes the scripts and what data.ts describes
 *
 * `npm run workbench` installs the packages of this folder's package.json. That file hides names like `#reference`, so
 * paths to the kit are relative. The npm package does not have this folder.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allLabs, type Lab } from '../catalog.ts';
import type { Files } from '../harness/book/book.ts';
import { hrefFrom, readContents, type Page } from '../harness/book/contents.ts';
import { embed } from '../harness/book/embed.ts';
import { groupOf, timeOf, type FrontAdditions } from '../harness/book/front.ts';
import type { Sheet } from '../harness/book/layout.ts';
import { stubText } from '../harness/class/submissions/sources.ts';
import { readClassFile, type ClassFile } from '../harness/context/class-file.ts';
import { scheduleOf } from '../harness/context/schedule.ts';
import { messageOf } from '../../reference/contracts/faults.ts';
import {
  bundlePage,
  documentOf,
  escaped,
  MAIN,
  scriptedDocument,
} from '../../reference/picture/document.ts';
import { ROOT } from '../../reference/start/bundle.mjs';
import { createPacker } from './build/assets.ts';
import { lessonOf } from './build/lesson.ts';
import { pageOf, textsOf, WORKBENCH } from './build/texts.ts';
import { buildTypes } from './build/types.ts';
import { workerScript } from './build/worker-script.ts';
import { CONTINUE, type Course, type LabEntry } from './data.ts';
import { buildAssets, buildPlay, ESBUILD_WASM, POLICY } from './grader/build.ts';

/** What the workbench adds to the site. */
export interface Workbench {
  readonly sheet: Sheet;
  /** The link on the first page. */
  readonly entrance: FrontAdditions['entrance'];
  /** Where each lab opens, by its name. */
  readonly labUrls: ReadonlyMap<string, string>;
  /** Adds a link to the page of a lab, and to its chapter. Any other page stays as it is. */
  withLink(page: Page): Page;
  readonly files: Files;
  /** A sentence for each lab that has no workbench. */
  readonly leftOut: readonly string[];
}

export interface WorkbenchOptions {
  readonly labs?: readonly Lab[];
  readonly classFile?: ClassFile | undefined;
  /** The pages of the book. */
  readonly pages?: readonly Page[];
  /** Diagrams as SVG, by their mermaid code. The learner's browser draws the others. */
  readonly drawings?: ReadonlyMap<string, string>;
}

const TRY_IT = 'Try it in the browser';

const styleOf = async (file: string): Promise<string> =>
  (await bundlePage(join(import.meta.dirname, 'page', file))).style;

/** Keys inside a frame do not reach the dialog around it. */
const REPORT_ESCAPE =
  "addEventListener('keydown', ({ key }) => key === 'Escape' && parent.postMessage(key, '*'));";

const emptyPicture = async (): Promise<string> => {
  const { script, style } = await bundlePage(MAIN);
  return documentOf(
    { script: script + REPORT_ESCAPE, style: style + (await styleOf('checks/framed-picture.css')) },
    [],
  );
};

const playPage = async (): Promise<string> => {
  const { script, style } = await bundlePage(
    join(import.meta.dirname, 'page/play/frame-script.ts'),
  );
  return scriptedDocument(
    { script, style: style + (await styleOf('play/framed-play.css')) },
    'Play',
    '',
  );
};

const bodyOf = async (course: Course): Promise<string> => {
  const script = await workerScript(join(import.meta.dirname, 'page/main.tsx'));
  return embed({ script, style: await styleOf('workbench.css') }, course, 'Loading the editor …');
};

const urlOf = ({ number }: Pick<Lab, 'number'>): string => `${WORKBENCH}#${number}`;

/** Below its title, the page of a lab gets a link into the workbench, and a chapter gets one for each of its labs. */
const withTryLink = (page: Page, labs: readonly Lab[]): Page => {
  const links = labs.flatMap((lab) => {
    const href = escaped(hrefFrom(page.url, urlOf(lab)));
    if (pageOf(lab) === page.path) return `<a class="button first" href="${href}">${TRY_IT}</a>`;
    if (lab.chapter !== page.path) return [];
    return `<a class="button" href="${href}">Open lab ${escaped(lab.number)} in the browser</a>`;
  });
  if (links.length === 0) return page;
  const text = page.text.replace(/^# .*\n/m, (title) => `${title}\n${links.join(' ')}\n\n`);
  return { ...page, text };
};

/** A teacher's lab whose checks need a part of Node.js is left out, so that the rest of the site is still built. */
export const makeWorkbench = async ({
  labs: wanted = allLabs(),
  classFile = readClassFile(ROOT),
  pages = readContents(ROOT).flatMap((part) => part.pages),
  drawings,
}: WorkbenchOptions): Promise<Workbench> => {
  const { files, pack } = createPacker('workbench');
  const labs: LabEntry[] = [];
  const leftOut: string[] = [];
  for (const lab of wanted) {
    const { number, name, title, question } = lab;
    try {
      const texts = textsOf(lab, pages, drawings);
      const play = await buildPlay(lab);
      labs.push({
        number,
        name,
        title,
        question,
        time: timeOf([lab]),
        group: groupOf(lab),
        stub: Object.fromEntries(lab.files.map((file) => [file, stubText(lab, file)])),
        grader: pack(`grader-${number}`, await buildAssets(lab)),
        play: play && pack(`play-${number}`, play),
        lesson: pack(`lesson-${number}`, await lessonOf(lab, texts)),
        chapter: texts.chapter === undefined ? undefined : pack(`chapter-${number}`, texts.chapter),
      });
    } catch (error) {
      leftOut.push(
        `lab ${number} cannot run in a browser, and has no workbench: ${messageOf(error)}`,
      );
    }
  }
  const body = await bodyOf({
    labs,
    ...(classFile && {
      class: {
        name: classFile.class,
        seed: classFile.seed,
        schedule: scheduleOf(classFile),
        penalty: classFile.penalty,
      },
    }),
    esbuildWasm: pack('esbuild', readFileSync(ESBUILD_WASM)),
    types: pack('types', await buildTypes()),
    picture: pack('picture', await emptyPicture()),
    playPage: pack('play-page', await playPage()),
  });
  const built = wanted.filter((lab) => labs.some(({ name }) => name === lab.name));
  return {
    sheet: { title: 'Labs', url: WORKBENCH, policy: POLICY, body },
    entrance: {
      title: TRY_IT,
      url: WORKBENCH + CONTINUE,
      script: await workerScript(join(import.meta.dirname, 'page/entrance.ts')),
    },
    labUrls: new Map(built.map((lab) => [lab.name, urlOf(lab)])),
    withLink: (page) => withTryLink(page, built),
    files,
    leftOut,
  };
};

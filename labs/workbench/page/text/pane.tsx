/**
 * The workbench's left pane: the lab's page with the current step open, its chapter, the questions, and the sections to
 * look things up in.
 */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { drawDiagrams } from '../../../harness/book/page/diagrams.ts';
import { CHAPTER_ID, type Lesson, type Section } from '../../data.ts';
import { KIT } from '../../types/protocol.ts';
import type { Progress } from '../../work/learner.ts';
import type { BenchProps, TextTab } from '../bench-context.ts';
import type { LabContext } from '../grading.ts';
import { Awaiting, Tabs, useAnswer } from '../parts.tsx';
import { Questions } from './questions.tsx';

const tabsOf = ({ lab, lesson }: LabContext): readonly TextTab[] => [
  'Steps',
  ...(lab.chapter ? (['Chapter'] as const) : []),
  ...(lesson.isWarmUp ? [] : (['Questions'] as const)),
  'Look up',
];

/** Returns the index of the section that explains the failing check. It is the introduction until the first verdict. */
const currentOf = ({ steps }: Lesson, { red = '', score }: Progress): number =>
  score === undefined
    ? 0
    : steps.findIndex((checks) => checks.includes(red)) + 1 || steps.length + 1;

const Folded = ({
  section: { id, title, html },
  isOpen,
}: {
  readonly section: Section;
  readonly isOpen: boolean;
}): JSX.Element => (
  <details id={id} open={isOpen}>
    <summary>{title}</summary>
    <div dangerouslySetInnerHTML={{ __html: html }} />
  </details>
);

export const TextPane = ({ bench, tab }: BenchProps & { readonly tab: TextTab }): JSX.Element => {
  const { site, lab, lesson, grading, read } = bench;
  const steps = useRef<HTMLElement>(null);
  const [linked, setLinked] = useState<{ readonly id: string } | undefined>(undefined);
  const progress = site.learner.progressOf(lab);
  const red = grading.held ?? progress.explainedBy ?? progress.red;
  const current = currentOf(lesson, { ...progress, red });
  const wantsChapter = useRef(false);
  wantsChapter.current ||= tab === 'Chapter';
  const chapter = useAnswer(
    () => (wantsChapter.current ? site.loader.json<string>(lab.chapter!) : undefined),
    [wantsChapter.current],
  );
  useLayoutEffect(drawDiagrams, [chapter.value]);
  useLayoutEffect(() => {
    const target = linked && document.getElementById(linked.id);
    const section = target?.closest('details');
    section?.toggleAttribute('open', true);
    (section?.querySelector('summary') ?? target?.closest('article'))?.focus();
    target?.scrollIntoView();
  }, [linked, linked?.id.startsWith(CHAPTER_ID) && chapter.value]);

  const tabWith = (id: string): TextTab => {
    if (id.startsWith(CHAPTER_ID)) return 'Chapter';
    const target = document.getElementById(id);
    return !target || steps.current!.contains(target) ? 'Steps' : 'Look up';
  };
  /** The fragment of the address names the lab, so no link may change it. Other pages open beside the workbench. */
  const followLink = (event: MouseEvent): void => {
    const link = (event.target as Element).closest('a');
    if (!link) return;
    const href = link.getAttribute('href') ?? '';
    if (!href.startsWith('#')) return void (link.target = '_blank');
    event.preventDefault();
    read(tabWith(href.slice(1)));
    setLinked({ id: href.slice(1) });
  };

  return (
    <section class="book" aria-label="Text" onClick={followLink}>
      <Tabs label="Texts" names={tabsOf(bench)} chosen={tab} choose={read} />
      <article key={current} ref={steps} hidden={tab !== 'Steps'}>
        {lesson.sections.map((section, index) => (
          <Folded
            key={section.id}
            section={section}
            isOpen={index === current || index === (current || 1) || lesson.steps.length === 0}
          />
        ))}
      </article>
      <article class="chapter" hidden={tab !== 'Chapter'} tabIndex={0}>
        <Awaiting answer={chapter}>Loading the chapter …</Awaiting>
        <div dangerouslySetInnerHTML={{ __html: chapter.value ?? '' }} />
      </article>
      <article hidden={tab !== 'Questions'} tabIndex={0}>
        <Questions bench={bench} isVisible={tab === 'Questions'} />
      </article>
      <article hidden={tab !== 'Look up'}>
        {lesson.lookups.map((section) => (
          <Folded key={section.id} section={section} isOpen={false} />
        ))}
        <details open>
          <summary>Files that you import</summary>
          <p class="row">
            {Object.entries(lesson.given).map(([specifier, file]) => (
              <button key={specifier} onClick={() => bench.goTo({ file: KIT + file, line: 1 })}>
                {specifier}
              </button>
            ))}
          </p>
        </details>
      </article>
      <div dangerouslySetInnerHTML={{ __html: lesson.definitions }} />
    </section>
  );
};

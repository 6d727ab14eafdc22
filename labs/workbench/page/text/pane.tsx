/** The left pane: the lab's page with the current step open, the questions, and what there is to look up. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Lesson, Section } from '../../data.ts';
import { TERMINAL } from '../../page-words.ts';
import { KIT } from '../../types/protocol.ts';
import type { Progress } from '../../work/learner.ts';
import type { BenchProps, TextTab } from '../bench-context.ts';
import { Tabs } from '../parts.tsx';
import { Questions } from './questions.tsx';

const TABS: readonly TextTab[] = ['Steps', 'Questions', 'Look up'];
const WARM_UP_TABS: readonly TextTab[] = ['Steps', 'Look up'];

/** Returns the index of the section that explains the red check. It is the introduction until the first verdict. */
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
  const [linked, setLinked] = useState<{ readonly target: Element } | undefined>(undefined);
  const progress = site.learner.progressOf(lab);
  const current = currentOf(lesson, { ...progress, red: grading.held ?? progress.red });
  useLayoutEffect(() => {
    const section = linked?.target.closest('details');
    section?.toggleAttribute('open', true);
    section?.querySelector('summary')!.focus();
    linked?.target.scrollIntoView();
  }, [linked]);

  /** The fragment of the address names the lab, so no link may change it. Other pages open beside the workbench. */
  const followLink = (event: MouseEvent): void => {
    const link = (event.target as Element).closest('a');
    if (!link) return;
    const href = link.getAttribute('href') ?? '';
    if (!href.startsWith('#')) return void (link.target = '_blank');
    event.preventDefault();
    if (href === `#${TERMINAL}`) return bench.showTerminal();
    const target = document.getElementById(href.slice(1));
    if (!target) return;
    read(steps.current!.contains(target) ? 'Steps' : 'Look up');
    setLinked({ target });
  };

  return (
    <section class="book" aria-label="Text" onClick={followLink}>
      <Tabs
        label="Texts"
        names={lesson.isWarmUp ? WARM_UP_TABS : TABS}
        chosen={tab}
        choose={read}
      />
      <article key={current} ref={steps} hidden={tab !== 'Steps'}>
        {lesson.sections.map((section, index) => (
          <Folded
            key={section.id}
            section={section}
            isOpen={index === current || index === (current || 1) || lesson.steps.length === 0}
          />
        ))}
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

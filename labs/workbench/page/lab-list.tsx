/** The workbench's start page: the lab to continue, each lab with its progress, and the "Your work" controls. */
import type { JSX } from 'preact';
import { penaltyText, scheduleTexts } from '../../harness/context/schedule-text.ts';
import type { LabEntry } from '../data.ts';
import { labToContinue, standingOf } from '../work/standing.ts';
import type { SiteProps } from './keeping/download.tsx';
import { Notices } from './keeping/notices.tsx';
import { YourWork } from './keeping/your-work.tsx';
import { focus } from './parts.tsx';

const Card = ({ site, lab }: SiteProps & { readonly lab: LabEntry }): JSX.Element => {
  const { words, share, isPassed, isOld } = standingOf(site.learner, lab);
  return (
    <a href={`#${lab.number}`} data-verdict={isPassed && !isOld ? 'pass' : undefined}>
      <b>
        <span>{lab.number}</span> {lab.title}
      </b>
      {lab.question && <p>{lab.question}</p>}
      <small>
        {lab.time} ·{' '}
        <em>
          {isPassed && '✓ '}
          {words}
          {isOld && ', before your last change'}
        </em>
      </small>
      {share !== undefined && <i class="bar" style={{ '--share': share }} />}
    </a>
  );
};

export const LabList = ({
  site,
  wasRemoved,
}: SiteProps & { readonly wasRemoved: boolean }): JSX.Element => {
  const { course, learner } = site;
  const last = labToContinue(learner, course.labs);
  const next = last ?? course.labs[0];
  return (
    <main id="_main" class="front lab-list">
      <header>
        <div>
          <h1>The labs in your browser</h1>
          <p>
            There is nothing to install, and your code stays on this computer. No lab needs another.
          </p>
        </div>
        {next && (
          <a class="button first" href={`#${next.number}`}>
            {last ? 'Continue' : 'Begin with'} lab {next.number}: {next.title}
          </a>
        )}
      </header>
      {wasRemoved && !last && (
        <p class="notice" data-verdict="pass" tabIndex={-1} ref={focus}>
          Your work{course.class ? ' and your name were' : ' was'} removed from this browser. Files
          that you have downloaded are still on this computer.
        </p>
      )}
      <Notices site={site} />
      {course.class && (
        <section class="schedule">
          <p>In {course.class.name}, marks come from:</p>
          <ul>
            {scheduleTexts(course.class.schedule).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
          {course.class.penalty && <p>{penaltyText(course.class.penalty)}</p>}
        </section>
      )}
      <section class="syllabus labs" aria-label="Labs">
        {[...new Set(course.labs.map(({ group }) => group))].map((group) => (
          <div class="phase" key={group}>
            <h2>{group}</h2>
            <ul>
              {course.labs
                .filter((lab) => lab.group === group)
                .map((lab) => (
                  <li key={lab.name}>
                    <Card site={site} lab={lab} />
                  </li>
                ))}
            </ul>
          </div>
        ))}
      </section>
      <h2>Your work</h2>
      <YourWork site={site} />
    </main>
  );
};

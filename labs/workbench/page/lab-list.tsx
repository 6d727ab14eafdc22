/** The page without a lab: the list of labs, and the learner's work as a whole. */
import type { JSX } from 'preact';
import { penaltyText, scheduleTexts } from '../../harness/context/schedule-text.ts';
import type { LabEntry } from '../data.ts';
import { isBegun } from '../work/work.ts';
import { Notices } from './keeping/notices.tsx';
import { YourWork } from './keeping/your-work.tsx';
import type { Site } from './site.ts';

export const LabList = ({ site }: { readonly site: Site }): JSX.Element => {
  const { course, learner } = site;
  const stateOf = (lab: LabEntry): string => {
    if (!isBegun(learner.workOf(lab), lab.stub)) return 'not begun';
    const { score } = learner.progressOf(lab);
    return score === undefined ? 'not checked' : `${score} at the last check`;
  };
  return (
    <main id="_main" class="front lab-list">
      <header>
        <div>
          <h1>The labs in your browser</h1>
          <p>
            There is nothing to install, and your code stays on this computer. No lab needs another.
          </p>
        </div>
      </header>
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
      <ul class="labs">
        {course.labs.map((lab) => (
          <li key={lab.name}>
            <a href={`#${lab.number}`}>
              {lab.number} {lab.title} <small class="soft">{stateOf(lab)}</small>
            </a>
          </li>
        ))}
      </ul>
      <h2>Your work</h2>
      <YourWork site={site} />
    </main>
  );
};

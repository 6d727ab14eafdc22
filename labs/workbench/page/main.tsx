/**
 * The entry point of the workbench page. The fragment of the address names the lab, as in `#07`. Without one, the page
 * lists the labs.
 */
import { render, type JSX } from 'preact';
import { CONTINUE, type Course, type LabEntry, type Lesson } from '../data.ts';
import { labToContinue } from '../work/standing.ts';
import { Bench } from './bench.tsx';
import { LabList } from './lab-list.tsx';
import { Awaiting, useAnswer } from './parts.tsx';
import { openSession, openSite } from './site.ts';

const course = JSON.parse(document.getElementById('data')!.textContent) as Course;

const LabPage = ({ lab }: { readonly lab: LabEntry }): JSX.Element => {
  const answer = useAnswer(() => site.loader.json<Lesson>(lab.lesson), []);
  if (answer.value) return <Bench site={site} lab={lab} lesson={answer.value} />;
  return (
    <main id="_main" class="front">
      <Awaiting answer={answer}>Loading lab {lab.number} …</Awaiting>
    </main>
  );
};

/** Whether the learner's work has just been removed. The list of labs reports this until a lab is opened. */
let wasRemoved = false;

const draw = (): void => {
  const page = document.getElementById('page')!;
  if (site.learner.isRemoved) {
    render(null, page);
    site = { ...site, ...openSession(course, drawSoon) };
    wasRemoved = true;
    location.replace('#');
  }
  if (location.hash === CONTINUE)
    location.replace(`#${(labToContinue(site.learner, course.labs) ?? course.labs[0])?.number}`);
  const lab = course.labs.find(({ number }) => location.hash === `#${number}`);
  wasRemoved &&= !lab;
  document.title = `${lab ? `Lab ${lab.number}: ${lab.title}` : 'Labs'} | Murmuration`;
  render(
    lab ? <LabPage key={lab.name} lab={lab} /> : <LabList site={site} wasRemoved={wasRemoved} />,
    page,
  );
};

/** Whether a redraw is scheduled. All changes that one event makes are drawn together. */
let isDrawDue = false;
const drawSoon = (): void => {
  if (isDrawDue) return;
  isDrawDue = true;
  queueMicrotask(() => {
    isDrawDue = false;
    draw();
  });
};

let site = openSite(course, drawSoon);
addEventListener('hashchange', draw);
// A tab that was frozen or in the back-forward cache has missed the events of the storage.
for (const event of ['storage', 'focus', 'pageshow'])
  addEventListener(event, () => site.learner.refresh());
addEventListener('beforeunload', (event) => {
  if (!site.learner.isSaved) event.preventDefault();
});
draw();

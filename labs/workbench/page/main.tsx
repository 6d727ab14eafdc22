/** The workbench's script. The fragment of the address names the lab, as in `#07`. Without one, the page lists the labs. */
import { render, type JSX } from 'preact';
import type { Course, LabEntry, Lesson } from '../data.ts';
import { Bench } from './bench.tsx';
import { LabList } from './lab-list.tsx';
import { Awaiting, useAnswer } from './parts.tsx';
import { openSite } from './site.ts';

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

const draw = (): void => {
  const lab = course.labs.find(({ number }) => location.hash === `#${number}`);
  document.title = `${lab ? `Lab ${lab.number}: ${lab.title}` : 'Labs'} | Murmuration`;
  render(
    lab ? <LabPage key={lab.name} lab={lab} /> : <LabList site={site} />,
    document.getElementById('page')!,
  );
};

const site = openSite(course, () => queueMicrotask(draw));
addEventListener('hashchange', draw);
// A tab that was frozen or in the back-forward cache has missed the events of the storage.
for (const event of ['storage', 'focus', 'pageshow'])
  addEventListener(event, () => site.learner.refresh());
addEventListener('beforeunload', (event) => {
  if (!site.learner.isSaved) event.preventDefault();
});
draw();

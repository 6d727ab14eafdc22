/** The page "Quizzes": a list of the chapters, and the prediction that the fragment of the address names. */
import { render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Prediction } from '../prediction.ts';
import { Question, type Attempt } from './question.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './predictions.css';

const predictions = JSON.parse(document.getElementById('data')!.textContent) as Prediction[];

/** The place of the prediction that the address names. By default, it is the first one. */
const placeInAddress = (): number =>
  Math.max(
    0,
    predictions.findIndex(({ id }) => `#${id}` === location.hash),
  );

const Page = () => {
  const [place, setPlace] = useState(placeInAddress);
  const [attempts, setAttempts] = useState<Readonly<Record<string, Attempt>>>({});
  const prediction = predictions[place]!;
  const { id, title } = prediction;

  useLayoutEffect(() => addEventListener('hashchange', () => setPlace(placeInAddress())), []);
  const isOpening = useRef(true);
  useLayoutEffect(() => {
    document.title = `Predict: ${title} | Murmuration`;
    if (!isOpening.current) {
      document.querySelector('h1')?.focus();
      scrollTo(0, 0);
    }
    isOpening.current = false;
  }, [title]);

  const change = (more: Attempt): void =>
    setAttempts((all) => ({ ...all, [id]: { ...all[id], ...more } }));
  const isPlayed = (each: Prediction): boolean =>
    ['ended', 'recorded'].includes(attempts[each.id]?.run?.state ?? '');

  return (
    <div class="predictions">
      <nav class="chapters" aria-label="Predictions">
        {predictions.map((each) => (
          <a
            key={each.id}
            href={`#${each.id}`}
            aria-current={each === prediction || undefined}
            aria-label={`${each.title}${isPlayed(each) ? ', played' : ''}`}
            data-played={isPlayed(each) || undefined}
          >
            {each.title}
          </a>
        ))}
      </nav>
      <Question
        key={id}
        {...{ prediction, change }}
        next={predictions[place + 1]}
        attempt={attempts[id] ?? {}}
      />
    </div>
  );
};

render(<Page />, document.getElementById('page')!);

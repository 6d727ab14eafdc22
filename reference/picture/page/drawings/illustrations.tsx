/** The page of a check that is drawn as timelines or graphs: what is wrong, the drawings, and whose program they show. */
import { useState } from 'preact/hooks';
import type { Drawing, Illustration, Tone } from '../../drawing.ts';
import { Choice } from '../buttons.tsx';
import { useKeys } from '../keys.ts';
import { GraphView } from './graph.tsx';
import { TimelineView } from './timeline.tsx';

const tonesIn = (drawing: Drawing): ReadonlySet<Tone | undefined> => {
  const parts =
    drawing.kind === 'timeline'
      ? drawing.rows.flatMap(({ states }) => states)
      : drawing.boxes.flatMap((box) => [box, ...(box.members ?? [])]);
  return new Set(parts.map((part) => part?.tone));
};

const Figure = ({ drawing }: { readonly drawing: Drawing }) => {
  const used = tonesIn(drawing);
  const legend = Object.entries(drawing.legend).filter(([tone]) => used.has(tone as Tone));
  const parts = drawing.kind === 'timeline' ? drawing.rows : drawing.boxes;
  return (
    <figure>
      <figcaption>
        <h2>{drawing.title}</h2>
        <p>{drawing.caption}</p>
        <p class="legend" aria-hidden="true">
          {legend.map(([tone, meaning]) => (
            <span key={tone}>
              <i class="chip" data-tone={tone} /> {meaning}
            </span>
          ))}
          {parts.some(({ wrong }) => wrong !== undefined) && (
            <span>
              <i class="chip" data-wrong /> the first mistake that the check finds
            </span>
          )}
        </p>
      </figcaption>
      {drawing.kind === 'timeline' ? (
        <TimelineView timeline={drawing} />
      ) : (
        <GraphView graph={drawing} />
      )}
    </figure>
  );
};

const FIELDS = ['input', 'saw', 'expected', 'because', 'where'] as const;

/** The fields of a failure, under the names that they have in the terminal. */
const Fields = ({ finding }: Required<Pick<Illustration, 'finding'>>) => (
  <dl>
    {FIELDS.filter((name) => finding[name] !== undefined).map((name) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{name === 'where' ? <code>{finding[name]}</code> : finding[name]}</dd>
      </div>
    ))}
  </dl>
);

export const Illustrations = ({ all }: { readonly all: readonly Illustration[] }) => {
  const [chosen, choose] = useState(0);
  useKeys({ c: () => choose((chosen + 1) % all.length) });
  const { label, title, law, finding, drawings, problem } = all[chosen]!;
  // The page does not claim that the property holds, because a check skips a mistake that another check reports.
  const outcome =
    problem === undefined ? 'This check reports no mistake here' : 'The code did not run';
  return (
    <div class="illustration">
      <header>
        <p class="of">{all.length > 1 ? title : `${title} · ${label}`}</p>
        {all.length > 1 && (
          <Choice
            label="Whose program"
            options={all.map((each) => each.label)}
            chosen={chosen}
            choose={choose}
          />
        )}
        <h1>{finding?.headline ?? outcome}</h1>
        {!finding && <p>It checks this property: {law}.</p>}
      </header>
      <main key={chosen}>
        {drawings.length === 0 && (
          <p>
            There is nothing to draw: {problem ?? 'this code gave no result'}.
            {all.length > 1 && ' Choose "The reference" to see what that does with the same input.'}
          </p>
        )}
        {drawings.map((drawing, index) => (
          <Figure key={index} drawing={drawing} />
        ))}
      </main>
      {finding && <Fields finding={finding} />}
    </div>
  );
};

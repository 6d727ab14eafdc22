/**
 * The entry point of the script for the page of recorded runs and of drawings. The data is inside the page: the JSON of
 * `PageContent`, deflated and in base64.
 */
import { render } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { PageContent } from '../drawing.ts';
import type { Take } from '../recording.ts';
import { counterpartOf } from './difference.ts';
import { Illustrations } from './drawings/illustrations.tsx';
import { Choice, differenceOf, opening, Story, useKeys, View } from './view.tsx';
// oxlint-disable-next-line import/no-unassigned-import -- the bundler makes a style sheet of it
import './picture.css';
// oxlint-disable-next-line import/no-unassigned-import -- as above
import './drawings/illustrations.css';

const read = async (): Promise<PageContent> => {
  const text = document.getElementById('takes')?.textContent ?? '';
  const bytes = Uint8Array.fromBase64(text);
  const whole = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
  return (await new Response(whole).json()) as PageContent;
};

const areRuns = (content: PageContent): content is readonly Take[] => 'recording' in content[0]!;

const Page = ({ takes }: { readonly takes: readonly Take[] }) => {
  const [chosen, setChosen] = useState(0);
  const { recording } = takes[chosen]!;
  const [at, choose] = useState(() => opening(recording));
  const other = (chosen + 1) % takes.length;
  const differs = useMemo(() => differenceOf(takes[chosen]!, takes[other]), [takes, chosen]);

  const compare = (next: number): void => {
    setChosen(next);
    choose(counterpartOf(takes[chosen]!, at, takes[next]!));
  };
  useKeys({ c: takes.length > 1 ? () => compare(other) : undefined });

  return (
    <View
      recording={recording}
      at={at}
      choose={choose}
      differs={differs}
      aside={
        <Story recording={recording} at={at} choose={choose}>
          {takes.length > 1 && (
            <Choice
              label="Which run"
              options={takes.map(({ label }) => label)}
              chosen={chosen}
              choose={compare}
            />
          )}
        </Story>
      }
    />
  );
};

/** A browser that cannot read the data keeps the words that the page has without a script. */
const open = async (): Promise<void> => {
  const content = await read().catch(() => undefined);
  if (!content) return;
  const page = document.getElementById('page')!;
  page.replaceChildren();
  render(areRuns(content) ? <Page takes={content} /> : <Illustrations all={content} />, page);
};

void open();

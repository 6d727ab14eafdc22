/** Shows the picture of a check in the workbench: the page that `npm run lab 07 html` writes, in a sandboxed frame. */
import { deflateSync, strToU8 } from 'fflate';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ExplainedCheck } from '../../../harness/verdict/check.ts';
import type { PageContent } from '../../../../reference/picture/drawing.ts';
import type { BenchContext, BenchProps } from '../bench-context.ts';
import { Awaiting, Dialog, useAnswer } from '../parts.tsx';
import type { Site } from '../site.ts';

interface FrameProps {
  readonly site: Site;
  readonly content: PageContent;
}

const Frame = ({ site: { loader, course }, content }: FrameProps): JSX.Element => {
  const answer = useAnswer(async () => {
    const packed = Buffer.from(deflateSync(strToU8(JSON.stringify(content)))).toString('base64');
    return (await loader.json<string>(course.picture)).replace(
      /id="takes">[^<]*/,
      `id="takes">${packed}`,
    );
  }, [content]);
  if (answer.value === undefined) return <Awaiting answer={answer}>Drawing …</Awaiting>;
  return (
    <iframe
      title="The picture of the run"
      sandbox="allow-scripts"
      srcdoc={answer.value}
      onLoad={({ currentTarget: frame }) => frame.closest('dialog') && frame.contentWindow!.focus()}
    />
  );
};

/** A button that shows the picture as large as the window. */
export const Enlarged = ({
  label,
  ...frame
}: FrameProps & { readonly label: string }): JSX.Element => {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const close = ({ data }: MessageEvent): void => void (data === 'Escape' && setOpen(false));
    addEventListener('message', close);
    return () => removeEventListener('message', close);
  }, []);
  return (
    <>
      <button onClick={() => setOpen(true)}>{label}</button>
      {isOpen && (
        <Dialog title="Picture" onClose={() => setOpen(false)}>
          <Frame {...frame} />
        </Dialog>
      )}
    </>
  );
};

/** Whether a check of the last verdict has an input that can be drawn. */
export const hasPicture = (
  { lesson, grading }: BenchContext,
  { id, verdict, finding, token }: ExplainedCheck,
): boolean => {
  const { isDrawn } = lesson.checks.find((each) => each.id === id) ?? lesson.own!.check;
  const hasInput = verdict === 'pass' || (finding !== undefined && token !== undefined);
  return isDrawn && hasInput && grading.run!.verdict !== undefined;
};

/**
 * Drawing runs the learner's code, and opening a lab must not. So a run of an earlier visit is drawn only when the
 * learner presses a button.
 */
export const Picture = ({
  bench: { site, lesson, grading },
  check,
}: BenchProps & { readonly check: ExplainedCheck }): JSX.Element => {
  const run = grading.run!;
  const [asked, setAsked] = useState<ExplainedCheck | undefined>(undefined);
  const waits = run.isReopened === true && !run.pictures[check.id] && asked !== check;
  const answer = useAnswer(() => (waits ? undefined : grading.draw(check)), [check, waits]);
  const { value: content } = answer;
  const example = check.id === lesson.own?.check.id ? 'your last schedule' : 'an example';
  return (
    <div class="picture">
      <div class="row">
        <h3>Picture of {check.token === undefined ? example : check.id}</h3>
        {content && <Enlarged site={site} content={content} label="Enlarge" />}
        {waits && <button onClick={() => setAsked(check)}>Draw it</button>}
      </div>
      {content && <Frame site={site} content={content} />}
      {!waits && <Awaiting answer={answer}>Drawing …</Awaiting>}
    </div>
  );
};

/** The page that `npm run lab 07 html` writes, in a sandboxed frame. */
import { deflateSync, strToU8 } from 'fflate';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { PageContent } from '../../../../reference/picture/drawing.ts';
import type { InputJob } from '../../grader/protocol.ts';
import type { BenchProps } from '../bench-context.ts';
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

export const Picture = ({
  bench: { site, lesson, grading },
  job,
}: BenchProps & { readonly job: InputJob }): JSX.Element => {
  const answer = useAnswer(
    async () => grading.run?.pictures?.[job.check] ?? (await grading.grader()).call('draw', job),
    [job.files, job.check, job.token],
  );
  const { value: content } = answer;
  const example = job.check === lesson.own?.check.id ? 'your last schedule' : 'an example';
  return (
    <>
      <div class="row">
        <h3>{job.token === undefined ? `Picture of ${example}` : 'Picture'}</h3>
        {content && <Enlarged site={site} content={content} label="Enlarge" />}
      </div>
      {content ? (
        <Frame site={site} content={content} />
      ) : (
        <Awaiting answer={answer}>Drawing …</Awaiting>
      )}
    </>
  );
};

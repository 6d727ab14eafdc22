/**
 * The workbench's urgent notices: unsaved work, a text that was rescued from being overwritten, a newer stub, or a
 * missing name.
 */
import type { JSX, TargetedSubmitEvent } from 'preact';
import { useMemo } from 'preact/hooks';
import { hashOfTexts, rescuedIn } from '../../work/work.ts';
import { DownloadButton, type SiteProps } from './download.tsx';

export const NameForm = ({ site: { course, learner } }: SiteProps): JSX.Element => {
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    learner.rename(event.currentTarget.querySelector('input')!.value.trim());
  };
  return (
    <form class="row" onSubmit={submit}>
      <label>
        Your questions in <b>{course.class!.name}</b> follow from your name. Write it as on the
        class list:{' '}
        <input
          name="student"
          required
          pattern=".*\S.*"
          maxLength={200}
          autocomplete="off"
          defaultValue={learner.name}
        />
      </label>
      <button>Save the name</button>
    </form>
  );
};

export const Notices = ({
  site,
  lab,
  asksName = true,
}: SiteProps & { readonly asksName?: boolean }): JSX.Element => {
  const { learner } = site;
  const work = lab && learner.workOf(lab);
  const stub = useMemo(() => hashOfTexts(lab?.stub ?? {}), [lab]);
  const rescued = work ? rescuedIn(work) : [];
  return (
    <div class="notices">
      {!learner.isSaved && (
        <p class="notice" role="alert" data-verdict="fail">
          <b>Your work is not saved.</b> This browser's storage is full, blocked or was cleared.
          Download your work before you leave this page. <DownloadButton site={site} lab={lab} />
        </p>
      )}
      {rescued.length > 0 && (
        <p class="notice" role="alert">
          Another tab changed the same file, or the storage was damaged. The other text is in{' '}
          <b>{rescued.join(', ')}</b>. Take what you need, then empty that file.
        </p>
      )}
      {work && work.stub !== stub && (
        <p class="notice">
          This lab has newer starter files. Your files are unchanged, and you can go on with them.
          For the new ones, reset under "Your work".{' '}
          <button onClick={() => learner.change(lab, (each) => ({ ...each, stub }))}>
            Keep mine
          </button>
        </p>
      )}
      {asksName && learner.lacksName && (
        <div class="notice">
          <NameForm site={site} />
        </div>
      )}
    </div>
  );
};

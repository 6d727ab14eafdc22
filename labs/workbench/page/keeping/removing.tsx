/** Asks for confirmation before the workbench removes a learner's work and name from this browser. */
import type { JSX } from 'preact';
import { begunAmong } from '../../work/standing.ts';
import { focus } from '../parts.tsx';
import { DownloadButton, type SiteProps } from './download.tsx';

export const Removing = ({
  site,
  onDone,
}: SiteProps & { onDone(message: string): void }): JSX.Element => {
  const { course, learner } = site;
  const begun = begunAmong(learner, course.labs);
  const lost = [
    begun.length > 0 && `your files of lab ${begun.map(({ number }) => number).join(', ')}`,
    'all earlier copies',
    'your progress',
    learner.name !== undefined && `the name ${learner.name}`,
  ].flatMap((words) => words || []);
  return (
    <fieldset>
      <legend>Remove your work from this browser?</legend>
      <p>
        This deletes {new Intl.ListFormat('en-GB').format(lost)}, also in other open tabs.{' '}
        <b>It cannot be undone.</b>
      </p>
      {begun.length > 0 && (
        <p>
          To go on elsewhere, first <DownloadButton site={site} /> your work and take that file with
          you.
        </p>
      )}
      <p class="row">
        <button class="first" onClick={() => learner.remove()}>
          Remove
        </button>
        <button ref={focus} onClick={() => onDone('Nothing was changed.')}>
          Cancel
        </button>
      </p>
    </fieldset>
  );
};

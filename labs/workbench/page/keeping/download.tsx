/** The workbench's button that saves the work on all labs as one zip file. */
import type { JSX } from 'preact';
import { downloadName } from '../../../harness/context/download-name.ts';
import type { LabEntry } from '../../data.ts';
import { begunAmong } from '../../work/standing.ts';
import { zipOf } from '../../work/zip.ts';
import type { Site } from '../site.ts';

export interface SiteProps {
  readonly site: Site;
  /** The lab that is open. */
  readonly lab?: LabEntry | undefined;
}

/** Untouched labs are left out, because unpacking them would overwrite work in a course folder. */
export const DownloadButton = ({ site: { course, learner }, lab }: SiteProps): JSX.Element => {
  const download = (): void => {
    learner.refresh();
    const begun = begunAmong(learner, course.labs);
    const zip = zipOf(learner, begun.length > 0 ? begun : [lab ?? course.labs[0]!]);
    const href = URL.createObjectURL(new Blob([zip], { type: 'application/zip' }));
    Object.assign(document.createElement('a'), {
      href,
      download: downloadName(learner.name),
    }).click();
  };
  return <button onClick={download}>Download</button>;
};

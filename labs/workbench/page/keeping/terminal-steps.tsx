/** The instructions for moving from the workbench to a terminal, with the same work and the same questions. */
import type { JSX } from 'preact';
import { downloadName } from '../../../harness/context/download-name.ts';
import type { LabEntry } from '../../data.ts';
import { DownloadButton, type SiteProps } from './download.tsx';

const Manual = ({
  to,
  children,
}: {
  readonly to: string;
  readonly children: string;
}): JSX.Element => (
  <a href={`../manual/${to}`} target="_blank">
    {children}
  </a>
);

export const TerminalSteps = ({
  site,
  lab,
  hasGraft,
}: SiteProps & { readonly lab: LabEntry; readonly hasGraft: boolean }): JSX.Element => {
  const { course, learner } = site;
  const home = course.class ? 'labs/mine' : 'my-course';
  const command = `npm run lab ${lab.number}`;
  return (
    <>
      <p>
        A browser cannot open a node's sockets or measure memory. The terminal has the <i>graft</i>,
        which runs your code in a real node, <Manual to="own-node.html">your own node</Manual>, the
        gates and the checks of memory.
      </p>
      <ol class="moving">
        <li>
          <DownloadButton site={site} lab={lab} /> your work.
        </li>
        <li>
          Install <Manual to="install.html#what-your-computer-needs">Node.js</Manual>.
        </li>
        {course.class ? (
          <li>
            Get the kit of your class from your teacher, and type this in its folder. NAME is your
            name on the class list
            {learner.name && (
              <>
                : <b>{learner.name}</b>
              </>
            )}
            .<pre>{'npm ci\nnpm run lab name "NAME"'}</pre>
          </li>
        ) : (
          <li>
            Make a course folder. If npm answers E404, use{' '}
            <Manual to="install.html#the-kit-as-a-file">the kit as a file</Manual>.
            <pre>{'npx murmuration-kit new my-course\ncd my-course\nnpm install'}</pre>
            In a clone of the kit, skip this, and take <code>labs/mine</code> for{' '}
            <code>my-course</code>.
          </li>
        )}
        <li>
          Unpack <code>{downloadName(learner.name)}</code> into <code>{home}</code>, so that there
          is a folder{' '}
          <code>
            {home}/{lab.name}
          </code>
          . If you already have work there, move it away first.
        </li>
        <li>
          {hasGraft ? 'Grade it, and then run the graft:' : 'Grade it:'}
          <pre>{hasGraft ? `${command}\n${command} graft` : command}</pre>
        </li>
      </ol>
      <p>To come back, choose "Your work" and import the folder of the lab.</p>
    </>
  );
};

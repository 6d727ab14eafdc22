/**
 * The workbench's "Your work" controls: a learner can download, import, reset or remove their work, or go back to the
 * earlier copy.
 */
import type { JSX, TargetedEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '../../../../reference/contracts/faults.ts';
import { findWork, type Upload } from '../../work/import.ts';
import { afterReset, isBegun, swapped } from '../../work/work.ts';
import { unpacked } from '../../work/zip.ts';
import { DownloadButton, type SiteProps } from './download.tsx';
import { NameForm } from './notices.tsx';
import { Removing } from './removing.tsx';
import { replacementOf, replaceWork, Replacing, type Proposal } from './replacing.tsx';

/** A zip file inside a chosen folder is not opened: it is most likely an older download. */
const uploadsOf = async (file: File): Promise<readonly Upload[]> => {
  const { name, webkitRelativePath: path, size: bytes } = file;
  const read = async (): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());
  return path ? [{ path, bytes, read }] : unpacked({ path: name, bytes, read });
};

const REMOVAL = Symbol('removal');

export const YourWork = ({ site, lab }: SiteProps): JSX.Element => {
  const { course, learner } = site;
  /** A question that waits for the learner, or the message about the last action. */
  const [state, setState] = useState<Proposal | typeof REMOVAL | string>('');
  const [files, folder] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const message = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => message.current?.focus(), [state]);
  if (state === REMOVAL) return <Removing site={site} onDone={setState} />;
  if (typeof state !== 'string') return <Replacing site={site} {...state} onDone={setState} />;

  const propose = async (chosen: readonly File[]): Promise<Proposal> => {
    const found = await findWork(
      (await Promise.all(chosen.map(uploadsOf))).flat(),
      course.labs,
      lab,
    );
    return { verb: 'Import', replacements: found.map((each) => replacementOf(site, each)) };
  };
  const onChoice = ({ currentTarget: input }: TargetedEvent<HTMLInputElement>): void => {
    setState('Reading the files …');
    void propose([...input.files!])
      .catch((error: unknown) => `Nothing was imported. ${messageOf(error)}`)
      .then(setState);
    // Clearing the input lets the learner choose the same file again.
    input.value = '';
  };
  const swap = (): void => {
    replaceWork(learner, lab!, swapped);
    setState('Your files and the earlier copy have changed places. A second swap reverses this.');
  };

  return (
    <div class="your-work">
      {state && (
        <p class="notice" ref={message} tabIndex={-1}>
          {state}
        </p>
      )}
      <p>
        Each change is saved in this browser, for this address. <b>A browser may forget:</b> when a
        private window closes, when its data is cleared, or in Safari after a week without a visit.
        The download has all labs that you have begun
        {course.class && ', and is the file to hand in'}.
      </p>
      <p>
        <DownloadButton site={site} lab={lab} />
      </p>
      <p>
        Import a download, single files, or a folder. A whole course folder takes longer than the
        folder of one lab. Nothing leaves this computer, even if the browser calls it an upload.
      </p>
      <p class="row">
        <button onClick={() => files.current!.click()}>Import a zip or files</button>
        <button onClick={() => folder.current!.click()}>Import a folder</button>
        <input ref={files} type="file" hidden multiple onChange={onChoice} />
        <input ref={folder} type="file" hidden {...{ webkitdirectory: true }} onChange={onChoice} />
      </p>
      {lab && (
        <>
          <p>Each lab keeps one earlier copy, from before a reset or an import.</p>
          <p class="row">
            <button
              disabled={!isBegun(learner.workOf(lab), lab.stub)}
              onClick={() =>
                setState({
                  verb: 'Reset',
                  replacements: [{ lab, next: (work) => afterReset(work, lab.stub) }],
                })
              }
            >
              Reset this lab
            </button>
            <button disabled={!learner.workOf(lab).earlier} onClick={swap}>
              Swap with the earlier copy
            </button>
          </p>
        </>
      )}
      {course.class && !learner.lacksName && (
        <>
          <p role="status">
            You are <b>{learner.name}</b>. With another name, you must answer other questions.
          </p>
          <NameForm site={site} />
        </>
      )}
      <p>On a shared computer, the next person sees what you leave in this browser.</p>
      <p>
        <button onClick={() => setState(REMOVAL)}>
          Remove my work{course.class && ' and name'}
        </button>
      </p>
    </div>
  );
};

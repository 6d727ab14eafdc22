/** Draws the note that explains the first wrong moment of a run, beside the node at which it happens. */
import type { Ref } from 'preact';
import { isOverdue } from '../fault.ts';
import type { Moments } from '../moments.ts';
import { capital } from '../sentences.ts';
import { seenIn } from './headline.ts';
import type { Layout } from './layout.ts';

interface NoteProps {
  readonly all: Moments;
  readonly layout: Layout;
  readonly boxRef: Ref<HTMLDivElement>;
}

const WIDTH_MAX_PX = 430;
const EDGE_PX = 6;
/** The gap between the moment and the note. */
export const NOTE_GAP_PX = 12;

export const Note = ({ all, layout, boxRef }: NoteProps) => {
  const { recording, bad, moments } = all;
  const { finding, names } = recording;
  if (!finding || bad === undefined) return null;
  const { headline, because, expected, about } = finding;
  const seen = seenIn(recording);
  const state = moments[bad]!.nodes.find(({ name }) => name === about?.node);
  const shouldEnter =
    about?.event === undefined && !!about && isOverdue(about, recording.written, state);
  const title = shouldEnter ? `${about.entry!} should enter here` : headline;
  const widthPx = Math.min(layout.widthPx - 2 * EDGE_PX, WIDTH_MAX_PX);
  const lane = layout.lanes.find(({ name }) => name === about?.node);
  const x = lane?.x ?? layout.widthPx / 2;
  const leftPx = Math.max(EDGE_PX, Math.min(layout.widthPx - widthPx - EDGE_PX, x - widthPx / 2));
  const row = layout.rowOf(bad);
  return (
    <div
      class="note"
      ref={boxRef}
      style={{
        top: `${row.bottom + NOTE_GAP_PX}px`,
        left: `${leftPx}px`,
        width: `${widthPx}px`,
        '--tip': `${x - leftPx}px`,
      }}
    >
      <strong>{capital(title, names)}.</strong>
      {seen !== undefined && ` Seen: ${seen}.`}
      {recording.replicas && expected !== undefined && ` Expected: ${expected}.`}
      {because !== undefined && ` ${capital(because, names)}.`}
    </div>
  );
};

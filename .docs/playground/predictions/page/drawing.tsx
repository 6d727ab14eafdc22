/** A short run as a drawing inside the page. `View` is a whole page, so this uses its parts. */
import { useMemo, useRef, useState } from 'preact/hooks';
import { Bar } from '../../../../reference/picture/page/bar.tsx';
import { Cards } from '../../../../reference/picture/page/cards.tsx';
import { Lanes } from '../../../../reference/picture/page/lanes.tsx';
import { layoutOf } from '../../../../reference/picture/page/layout.ts';
import { momentsOf } from '../../../../reference/picture/page/moments.ts';
import { Logs } from '../../../../reference/picture/page/replicas/overview.tsx';
import { useSize } from '../../../../reference/picture/page/window.ts';
import type { Recording } from '../../../../reference/picture/recording.ts';

/** Opens at the last moment. A replicated log opens at the first, because its stages show the end. */
export const Drawing = ({ recording }: { readonly recording: Recording }) => {
  const all = momentsOf(recording);
  const [at, choose] = useState(recording.replicas ? 0 : all.moments.length - 1);
  const field = useRef<HTMLDivElement>(null);
  const { widthPx } = useSize(field);
  const layout = useMemo(() => layoutOf(all, { widthPx, notePx: 0, buttonsPx: 0 }), [all, widthPx]);
  const { rows, heightPx } = layout;
  const show = (moment: number): void => {
    choose(moment);
    const row = field.current?.querySelectorAll('.row')[layout.rowOf(moment).place];
    row?.scrollIntoView({ block: 'nearest' });
  };
  const go = (row: number): void => show(rows[row]?.last ?? at);
  const span = { from: 0, to: heightPx };
  return (
    <section class="drawing" aria-label="The run as a drawing">
      <Logs {...{ recording, at }} choose={show} />
      <div class="top">{widthPx > 0 && <Cards {...{ all, at, layout }} />}</div>
      <div class="field" ref={field} style={{ height: `${heightPx}px` }}>
        {widthPx > 0 && (
          <div class="sheet" style={{ width: `${widthPx}px` }}>
            <Lanes {...{ all, at, layout, span, choose }} noteRef={null} notePx={0} />
          </div>
        )}
      </div>
      <Bar {...{ all, at, layout, go }} actions={[]} />
    </section>
  );
};

/**
 * The workbench's toolbar, one row above the panes. It takes the place of the site's header, and in a narrow window its
 * tools are a menu.
 */
import type { ComponentChildren, JSX } from 'preact';
import type { BenchProps, Pane } from '../bench-context.ts';
import { DownloadButton } from '../keeping/download.tsx';
import { Tabs } from '../parts.tsx';

interface ToolbarProps extends BenchProps {
  readonly pane: Pane;
  /** These buttons stand among the tools. */
  readonly children: ComponentChildren;
  onPane(pane: Pane): void;
  onPlay(): void;
  onCheck(): void;
}

const PANES: readonly Pane[] = ['Read', 'Code', 'Checks'];

const closeMenu = ({ target }: MouseEvent): void =>
  (target as Element).closest('button')?.closest<HTMLElement>(':popover-open')?.hidePopover();

export const Toolbar = ({
  bench: { site, lab, lesson },
  pane,
  children,
  onPane,
  onPlay,
  onCheck,
}: ToolbarProps): JSX.Element => (
  <div class="toolbar">
    <a class="home" href="#" aria-label="All labs">
      ‹<span> All labs</span>
    </a>
    <h1>
      <span>Lab </span>
      {lab.number}
      <span>: {lab.title}</span>
    </h1>
    <Tabs label="Panes" names={PANES} chosen={pane} choose={onPane} />
    {lab.play && (
      <button class="opens-play" onClick={onPlay}>
        Play
      </button>
    )}
    <button class="more" popovertarget="_tools" aria-label="More">
      ⋯
    </button>
    <div id="_tools" class="tools" popover="auto" onClickCapture={closeMenu}>
      {!lesson.isWarmUp && (
        <>
          <span class="saved soft">
            {site.learner.isSaved ? 'Saved in this browser' : 'Not saved'}
          </span>
          <DownloadButton site={site} lab={lab} />
        </>
      )}
      {children}
      {/* The results open in a new tab, because leaving this page would lose the undo history. */}
      <form role="search" action="../search.html" target="_blank">
        <input
          type="search"
          name="q"
          placeholder="Search"
          aria-label="Search, in a new tab"
          autocomplete="off"
        />
      </form>
    </div>
    <button class="first" onClick={onCheck}>
      Check
    </button>
  </div>
);

/**
 * A script for the site's first page, placed right after its link into the workbench. It changes the text of that link
 * for a learner who has begun a lab.
 */
import type { Profile } from '../work/learner.ts';
import { openStorage, PROFILE } from '../work/storage.ts';

const link = document.currentScript!.previousElementSibling as HTMLAnchorElement;

const rename = (): void => {
  try {
    const text = openStorage(link.pathname).slotOf(PROFILE).read();
    const { lab } = JSON.parse(text ?? '{}') as Partial<Profile>;
    if (lab !== undefined) link.textContent = 'Continue your lab';
  } catch {
    // The storage is blocked or damaged, so the link keeps its text.
  }
};

rename();
// The Back button can show this page again without loading it.
addEventListener('pageshow', rename);

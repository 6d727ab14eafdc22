/** Runs on the site's first page, right after its link into the workbench, and renames that link for a learner who has begun. */
import type { Profile } from '../work/learner.ts';
import { openStorage, PROFILE } from '../work/storage.ts';

const link = document.currentScript!.previousElementSibling as HTMLAnchorElement;

const rename = (): void => {
  try {
    const text = openStorage(link.pathname).slotOf(PROFILE).read();
    const { lab } = JSON.parse(text ?? '{}') as Partial<Profile>;
    if (lab !== undefined) link.textContent = 'Continue your lab';
  } catch {
    // The storage is blocked or damaged, and the link keeps its words.
  }
};

rename();
// The Back button can show this page again without loading it.
addEventListener('pageshow', rename);

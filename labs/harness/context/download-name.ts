/**
 * Builds and parses the name of the zip file that a learner downloads from the workbench (the labs in a browser). The
 * web page writes the name and `npm run grade cohort` reads it, so this file uses nothing from Node.js.
 */

const STEM = 'murmuration-work';
/** A file's name may have 255 bytes, and a platform puts its own words before it. */
const NAME_LENGTH_MAX = 50;
/** Characters that Windows or a browser refuses in a file name, and invisible characters. */
const UNSAFE = /[<>:"/\\|?*%\p{C}]/gu;

/** `murmuration-work-Anna Kovács.zip`, or `murmuration-work.zip` if the learner has typed no name. */
export const downloadName = (typed = ''): string => {
  const safe = typed.normalize('NFC').trim().replaceAll(/\s+/g, ' ').replaceAll(UNSAFE, '_');
  const short = Array.from(safe).slice(0, NAME_LENGTH_MAX).join('');
  // Windows drops a dot or a space at the end of the folder that it unpacks.
  const name = short.replace(/[. ]+$/, '');
  return name === '' ? `${STEM}.zip` : `${STEM}-${name}.zip`;
};

/** The name in `murmuration-work-Anna Kovács`; undefined for any other text, and for a copy such as `murmuration-work-2`. */
export const nameInDownload = (stem: string): string | undefined => {
  const name = stem.startsWith(`${STEM}-`) ? stem.slice(STEM.length + 1) : '';
  return /^\d{0,2}$/.test(name) ? undefined : name;
};

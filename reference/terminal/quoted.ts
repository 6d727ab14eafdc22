/** Quotes the arguments of a printed command for the shells of this system. */

/** Matches a word without characters that are special to bash and zsh. Among currency signs, only `$` is special. */
const PLAIN = /^(?:[\w./~:@+,-]|(?!\$)\p{Sc})+$/u;

/** bash and zsh expand some characters in double quotes too, and take `~ann` for the home of a user. */
const forUnix = (word: string): string => {
  if (PLAIN.test(word) && !/^~[^/]/.test(word)) return word;
  return /[$`!"\\]/.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`;
};

/** PowerShell reads `a,b` as an array, `@a` as a variable, and `-a.b` as two words. */
const POWERSHELL_SYNTAX = /,|^@|^-\D/;

/** What is expanded between double quotes: `$name` by PowerShell, and `%name%` by cmd.exe. */
const VARIABLE = /\$[\p{L}\p{N}_$?^:{(]|%.+%/u;

/** What PowerShell keeps only between single quotes, which cmd.exe lacks. */
const NO_COMMON_FORM = /[`"“”„]|\$[$?^:{(]/;

/** A run of characters that need quotes, with the backslashes before it. */
const SPECIAL = /[^\p{L}\p{N}_./]*[^\p{L}\p{N}_./:\\-]/gu;

/**
 * Quotes a word for cmd.exe and PowerShell, or for PowerShell alone if no form fits both. A path with backslashes gets
 * quotes, so that Git Bash keeps them.
 */
const forWindows = (word: string): string => {
  if (PLAIN.test(word) && !POWERSHELL_SYNTAX.test(word)) return word;
  const forPowerShell = `'${word.replaceAll(/['‘’‚‛]/g, '$&$&')}'`;
  if (NO_COMMON_FORM.test(word)) return forPowerShell;
  // A program reads \" as a quotation mark, and \\" as a backslash before the closing quote.
  if (!VARIABLE.test(word)) return `"${word.replace(/\\+$/, '$&$&')}"`;
  // Neither shell finds a variable in a"$"b. PowerShell joins the parts only if the first one has no quotes.
  const inParts = word.replaceAll(SPECIAL, '"$&"');
  return /^["-]/.test(inParts) ? forPowerShell : inParts;
};

/** A path, a name or another word as it can be typed. */
export const quoted = (word: string, platform = process.platform): string =>
  platform === 'win32' ? forWindows(word) : forUnix(word);

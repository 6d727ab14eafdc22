/**
 * Finds the kinds of packages that npm leaves out here, because of its setting `omit` or because NODE_ENV is
 * `production`. An install command that the kit suggests must include them, or it changes nothing. Like needs.mjs, this
 * file is written for Node.js 12.
 */

/** The playground of the site reads this file in a browser. */
const env = typeof process === 'undefined' ? {} : process.env;
const { npm_config_omit: omit = '', NODE_ENV: mode } = env;

/** Options for npm that bring them back, such as ` --include=dev`; '' if it leaves out none. */
export const INCLUDE = ['dev', 'optional']
  .filter((kind) => omit.includes(kind) || (kind === 'dev' && mode === 'production'))
  .map((kind) => ` --include=${kind}`)
  .join('');

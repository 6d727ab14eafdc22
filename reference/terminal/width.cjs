/**
 * Measures and wraps text for a terminal. Both packages are loaded at their first use, because string-width builds
 * Unicode tables for 50 ms, and most commands print only ASCII. The file is CommonJS, so that Node.js and a bundler
 * both understand that late `require`.
 */

/**
 * The number of columns that a text fills.
 *
 * @param {string} text
 */
exports.stringWidth = (text) =>
  /^[ -~]*$/.test(text) ? text.length : require('string-width').default(text);

/**
 * Breaks a text into lines, and keeps its colours.
 *
 * @type {typeof import('wrap-ansi').default}
 */
exports.wrapAnsi = (...given) => require('wrap-ansi').default(...given);

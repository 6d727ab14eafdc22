/** `node:path` for the grader in a browser, where `/` separates folders. */
export { default, dirname, posix } from 'pathe';

/** Sets the clock of a command, for tests whose dates are fixed and whose outcome depends on today's date. */

/** The variables of an environment in which `Date.now` begins at this time. */
export const clockAt = (time: string): { readonly NODE_OPTIONS: string } => {
  const shiftMs = Date.parse(time) - Date.now();
  const code = `const { now } = Date; Date.now = () => now() + ${shiftMs};`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}` };
};

/** Prints a line about the build. */
export const say = (line: string): void => void process.stdout.write(`${line}\n`);

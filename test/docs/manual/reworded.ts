import { expect } from 'vitest';

/**
 * Replaces phrases of a command's help that are too short for the manual. Fails if the help no longer has a phrase, so
 * that the page follows a change of the code.
 */
export const reworded = (text: string, phrases: { readonly [inHelp: string]: string }): string =>
  Object.entries(phrases).reduce((result, [inHelp, inManual]) => {
    expect(result).toContain(inHelp);
    return result.replace(inHelp, inManual);
  }, text);

/** What somebody typed, for a message: in quotes, so that a space at its end is seen. */

const codeOf = (character: string): string =>
  `<U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}>`;

/** Characters that nobody sees stand there by their code: `"Alice<U+200B>"`. */
export const asTyped = (text: string): string =>
  `"${text.replace(/(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu, codeOf)}"`;

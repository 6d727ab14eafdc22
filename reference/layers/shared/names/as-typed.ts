/** Quotes a user's input for a message, so that a trailing space or an invisible character can be seen. */

const codeOf = (character: string): string =>
  `<U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}>`;

/** Puts a text in quotes, and replaces invisible characters by their code points: `"Alice<U+200B>"`. */
export const asTyped = (text: string): string =>
  `"${text.replace(/(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu, codeOf)}"`;

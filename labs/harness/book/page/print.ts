/** Prepares a page of the book for printing, because nobody can unfold an answer on paper. */

/** Opens the folded answers for printing, and folds them again afterwards. Those that the reader opened stay open. */
export const unfoldForPrint = (): void => {
  addEventListener('beforeprint', () => {
    for (const answer of document.querySelectorAll<HTMLDetailsElement>('article details')) {
      if (answer.open) continue;
      answer.open = true;
      addEventListener('afterprint', () => (answer.open = false), { once: true });
    }
  });
};

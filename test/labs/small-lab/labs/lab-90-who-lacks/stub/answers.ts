/** Answers: `npm run lab 90 questions` shows the question. */
import { todo } from '#checkpoint';

/** 90.3 The first entry that is asked for. */
export const first = (): number => todo('90.3');

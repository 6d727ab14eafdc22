/** Another key whose DID differs in the last characters only, as after a typing mistake. */
import { isPossibleKey } from '#reference/operations/shared/accounts.ts';

const LETTERS = 'abcdefghijkmnopqrstuvwxyz'.split('');

export const similarTo = (did: string): string =>
  LETTERS.flatMap((one) => LETTERS.map((two) => `${did.slice(0, -2)}${one}${two}`)).find(
    (each) => each !== did && isPossibleKey(each),
  )!;

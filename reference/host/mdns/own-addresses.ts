/** The addresses of this computer. The checks of lab 11 load this file in a browser too, so it imports no sockets. */
import { networkInterfaces } from 'node:os';

/** The list is empty while the system cannot report them, as when too many files are open. */
export const ownAddresses = (): readonly string[] => {
  try {
    return Object.values(networkInterfaces()).flatMap((list = []) =>
      list.map(({ address }) => address),
    );
  } catch {
    return [];
  }
};

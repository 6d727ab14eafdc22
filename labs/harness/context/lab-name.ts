/** Finds the lab that a typed word names. */
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';

/** A lab is named by its number, its name, or the layer that it builds. */
export const labOf = (name: string): Lab | undefined =>
  findLab(name) ?? allLabs().find(({ layer }) => layer === name);

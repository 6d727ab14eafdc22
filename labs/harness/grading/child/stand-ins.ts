/** Puts functions of the reference in place of the learner's, also where the learner's own code calls them. */
import type { Parts, Place } from '#checkpoint';

/** A bundle ends with this, when all of its modules have run. */
const END = 'return __toCommonJS(';

export const partOf = ({ file }: Place): string => file.replace(/\.ts$/, '');

/** The bundler exports each name as a getter, `() => variable`, whichever file declares that variable. */
const variableOf = (modules: Parts, place: Place): string | undefined => {
  const exported = Object.getOwnPropertyDescriptor(modules[partOf(place)], place.symbol);
  return /^\(\) => ([\p{ID_Continue}$]+)$/u.exec(exported?.get?.toString() ?? '')?.[1];
};

/**
 * The script with an assignment for each place. It takes the list of the new values as its second argument. All lines
 * keep their numbers, so the source map still fits.
 *
 * @param modules what the unchanged script gives.
 */
export const withAssignments = (
  script: string,
  modules: Parts,
  places: readonly Place[],
): string => {
  const assignments = places.map((place, index) => {
    const variable = variableOf(modules, place);
    return variable === undefined ? '' : `${variable} = arguments[1][${index}];`;
  });
  const end = script.lastIndexOf(END);
  return script.slice(0, end) + assignments.join('') + script.slice(end);
};

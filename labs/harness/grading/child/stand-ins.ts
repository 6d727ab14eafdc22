/** Installs stand-ins: replaces the learner's functions with the reference's, even in calls from the learner's code. */
import type { Parts, Place } from '#checkpoint';

/** The beginning of the statement that ends a bundle, after all of its modules have run. */
const END = 'return __toCommonJS(';

export const partOf = ({ file }: Place): string => file.replace(/\.ts$/, '');

/**
 * Returns the name of the variable behind an export. The bundler exports each name as a getter, `() => variable`,
 * whichever file declares that variable.
 */
const variableOf = (modules: Parts, place: Place): string | undefined => {
  const exported = Object.getOwnPropertyDescriptor(modules[partOf(place)], place.symbol);
  return /^\(\) => ([\p{ID_Continue}$]+)$/u.exec(exported?.get?.toString() ?? '')?.[1];
};

/**
 * Returns the script with an added assignment for each place. The script's function takes the list of new values as its
 * second argument. Line numbers do not change, so the source map stays valid.
 *
 * @param modules The exports that the unchanged script returns, by file.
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

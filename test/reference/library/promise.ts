/** What a change of a public surface means for programs that were written before it. */

/** Every line with the export that it belongs to: `type Credit / limit: bigint`. */
const entriesOf = (surface: string): readonly string[] =>
  surface.split('\n\n').flatMap((paragraph) => {
    const [head = '', ...members] = paragraph.trimEnd().split('\n');
    const entries = [head, ...members.map((member) => `${head} / ${member.trim()}`)];
    return head === '' ? [] : entries;
  });

const typesIn = (text: string): readonly string[] => text.match(/\b[A-Z]\w+/g) ?? [];

/**
 * Types that programs hand over, and the types of their members: a new member that they must have is missing in old
 * programs. What a method returns is not handed over.
 */
const handedOver = (surface: string): ReadonlySet<string> => {
  const members = new Map(
    Array.from(surface.matchAll(/^type (\w+)(.*(?:\n .*)*)/gm), ([, name = '', text = '']) => [
      name,
      text.replaceAll(/ => .*/g, ''),
    ]),
  );
  const names = new Set(surface.match(/\([^()]*\)(?= =>)/g)?.flatMap(typesIn));
  // The loop also reaches the names that it adds.
  for (const name of names) {
    for (const nested of typesIn(members.get(name) ?? '')) names.add(nested);
  }
  return names;
};

/** The lines that break old programs: those that are gone, and new ones that old programs do not fill in. */
export const breaksBetween = (before: string, now: string): readonly string[] => {
  const [old, current] = [entriesOf(before), entriesOf(now)];
  const heads = new Set(old);
  const taken = handedOver(before);
  const isRequired = (entry: string): boolean => {
    const [, head = '', name = ''] = /^(type (\w+).*?) \/ \w+: /.exec(entry) ?? [];
    return heads.has(head) && taken.has(name);
  };
  return [
    ...old.filter((entry) => !current.includes(entry)).map((entry) => `gone: ${entry}`),
    ...current
      .filter((entry) => !heads.has(entry) && isRequired(entry))
      .map((entry) => `required: ${entry}`),
  ];
};

/** The answers, found as the third hints say. */
import type { Clock, Debug, Explain, Fault, Name, Trace } from '#given/lab-07-gossip-sync';

const NAMES: readonly Name[] = ['ann', 'ben', 'cleo'];

// For the order of two entries, write down what each author stored when it wrote. If one author stored the other
// entry, that entry is before its own. If neither did, they are concurrent.
export const trace: Trace = ({ steps, left, right }) => {
  const links = new Set(['ann ben', 'ann cleo', 'ben cleo']);
  const held = new Map(NAMES.map((name) => [name, new Set<string>()]));
  const pasts = new Map<string, ReadonlySet<string>>();
  const spread = () => {
    for (let round = 0; round < NAMES.length; round++) {
      for (const link of links) {
        const [here, there] = link.split(' ').map((name) => held.get(name as Name)!) as [
          Set<string>,
          Set<string>,
        ];
        for (const entry of here) there.add(entry);
        for (const entry of there) here.add(entry);
      }
    }
  };
  const count = (name: Name, author: Name) =>
    [...held.get(name)!].filter((entry) => entry.startsWith(`${author}#`)).length;
  for (const step of steps) {
    const [verb, who, other] = step.split(' ') as [string, Name, Name];
    const link = [who, other].sort().join(' ');
    if (verb === 'part') links.delete(link);
    if (verb === 'meet') links.add(link);
    if (verb === 'write') {
      const entry = `${who}#${count(who, who) + 1}`;
      pasts.set(entry, new Set(held.get(who)));
      held.get(who)!.add(entry);
    }
    spread();
  }
  const clockOf = (name: Name): Clock =>
    Object.fromEntries(
      NAMES.map((author) => [author, count(name, author)]).filter(([, number]) => number !== 0),
    );
  const isBefore = (early: string, late: string) => pasts.get(late)?.has(early) ?? false;
  const order = isBefore(left, right) ? 'before' : isBefore(right, left) ? 'after' : 'concurrent';
  return { clocks: { ann: clockOf('ann'), ben: clockOf('ben'), cleo: clockOf('cleo') }, order };
};

// The third node passes entries on, so an entry must miss both ways to the node that shall lack it. A digest
// comes after about 10 seconds. For each fault, let happen what helps the other node and not this one. A push can
// fail in two ways: lose ann ben loses it, and late ann ben delays it until half a second of a wait has passed.
export const explain: Explain = (fault, { lacks, silent }) => {
  const author = NAMES.find((name) => name !== lacks && name !== silent)!;
  const [verb, wait] =
    fault === 'counts-over-holes' ? (['lose', 30] as const) : (['late', 1] as const);
  return [
    `${verb} ${author} ${lacks}`,
    `${verb} ${silent} ${lacks}`,
    `write ${author}`,
    `write ${author}`,
    `wait ${wait}`,
  ];
};

const PARTS = {
  'never-pushes': 'push',
  'never-says-what-it-holds': 'pull',
  'refuses-to-serve': 'pull',
  'deaf-to-digests': 'pull',
  'counts-over-holes': 'clock',
  'drops-what-waits': 'wait',
} as const satisfies { readonly [name in Fault]: string };

// After a lost push, look for a request by id. After each wait, look for a pull of a range, and for the answer
// to it.
export const debug: Debug = ({ events }) => {
  const some = (pattern: string) => events.some((line) => new RegExp(pattern).test(line));
  const isWhole = (name: Name) => {
    const states = NAMES.map((each) => events.findLast((line) => line.startsWith(`${each} holds`)));
    const mine = states[NAMES.indexOf(name)]!.replace(name, '');
    return states.every((state, index) => state!.replace(NAMES[index]!, '') === mine);
  };
  const asksByName = (name: Name) => some(`^${name} asks .* by name`);
  const signs: { readonly [fault in Fault]: (name: Name) => boolean } = {
    'never-pushes': (name) => !some(`^${name} announces`),
    'never-says-what-it-holds': (name) => !some(`^${name} tells .* that it holds`),
    'refuses-to-serve': (name) =>
      some(`asks ${name} for \\w+ \\d+\\.\\.`) && !some(`^${name} sends (?!.*by name)`),
    'deaf-to-digests': (name) => !some(`^${name} asks \\w+ for \\w+ \\d`),
    'counts-over-holes': (name) => !asksByName(name) && !isWhole(name),
    'drops-what-waits': (name) => !asksByName(name),
  };
  for (const fault of Object.keys(signs) as Fault[]) {
    const node = NAMES.find(signs[fault]);
    if (node) return { node, part: PARTS[fault], fault };
  }
  throw new Error('no node differs from the others');
};

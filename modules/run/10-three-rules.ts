/**
 * Forks and Quarantine: mallory signs 50 conflicting payments of 10 hours, to 50 people, and shows one after the other.
 * Add a rule for fork choice, or change the order, and run it again.
 */
type ForkChoice = (conflicting: readonly string[]) => readonly string[];

const rules: { readonly [name: string]: ForkChoice } = {
  'the smallest id counts': (conflicting) => conflicting.toSorted().slice(0, 1),
  'no conflicting entry counts': (conflicting) => (conflicting.length > 1 ? [] : conflicting),
  'every conflicting entry counts': (conflicting) => conflicting,
};

/** The ids of the conflicting payments, with the largest id first. */
const ids = Array.from({ length: 50 }, (_, index) => `payment ${99 - index}`);

for (const [name, rule] of Object.entries(rules)) {
  let counting: readonly string[] = [];
  let takenBack = 0;
  for (const index of ids.keys()) {
    const now = rule(ids.slice(0, index + 1));
    takenBack += counting.filter((id) => !now.includes(id)).length;
    counting = now;
  }
  const owed = counting.length * 10;
  console.log(`${name}\n  payments taken back: ${takenBack}, hours that mallory owes: ${owed}`);
}

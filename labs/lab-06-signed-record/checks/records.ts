/**
 * Checks 06.5 and 06.6 of lab 06 (signed record): `open` must recompute a record's id, and accept only the signature of
 * the record's author.
 */
import { check, type Check } from '#checkpoint';
import { asJson } from '#contracts/records.ts';
import { createReadShape } from '#reference/layers/records/shape.ts';
import { createRandom, type Random } from '#reference/sim/random.ts';
import {
  drawChanged,
  drawSigned,
  drawSubtle,
  drawUnusual,
  drawUnusualForgeries,
} from './claims.ts';
import { observeOpen, OPENING, wrongVerdict, type Claim, type Opened } from './opening.ts';
import { judgeRepeated } from './repeating.ts';

const readShape = createReadShape(() => true);

/** Whether a record has a valid shape. The node refuses any other record before it calls `open`. */
const isWellFormed = ({ record }: Claim): boolean => readShape(asJson(record)).ok;

const malformedOf = (
  draw: (random: Random, isFirst: boolean) => readonly Claim[],
): readonly Claim[] =>
  draw(createRandom('malformed'), false).filter((claim) => !isWellFormed(claim));

/** Names the field for which the node refuses a malformed record. */
const fieldOf = ({ record }: Claim): string => {
  const shape = readShape(asJson(record));
  const field = shape.ok ? undefined : /^\w+/.exec(shape.reason)?.[0];
  return field ? `a malformed field ${field}` : 'an unknown field';
};

const isIdRight = ({ expected }: Claim, { first }: Opened): boolean =>
  (first === 'id_mismatch') === (expected === 'id_mismatch');

const idCheck = check<Claim, Opened>({
  ...OPENING,
  id: '06.5',
  law: 'An id is computed, never believed, and the record stays as it came',
  points: 14,
  inputs: ({ random }) =>
    [
      ...drawChanged(random, false),
      ...drawChanged(random, true),
      ...drawUnusual(random),
      ...drawSubtle(random),
    ].filter(isWellFormed),
  observe: (parts, claim, _, load) => observeOpen(load?.() ?? parts, claim),
  judge(claim, opened) {
    if (!opened.isChanged)
      return isIdRight(claim, opened) ? undefined : wrongVerdict(claim, opened);
    return {
      diagnosis: 'changes-the-record',
      headline: 'open has changed the record that it was given',
      input: claim.story,
      saw: 'another record than before the call',
      expected: 'the same record',
      because: 'the node stores the record as it came, and sends it to others',
    };
  },
  probes: [
    {
      name: 'malformed-record',
      inputs: () => [drawChanged, drawSubtle].flatMap(malformedOf),
      text: (claim) => `open fails for a record with ${fieldOf(claim)}`,
    },
  ],
  proves: (count) => `${count} records: honest ones, and others with one changed field each`,
});

const unusual = (claim: Claim): Claim => ({ ...claim, isUnusual: true });

const authorCheck = check<Claim, Opened>({
  ...OPENING,
  id: '06.6',
  law: 'Only the author can sign a record, whatever records came before',
  points: 12,
  after: ['06.3', '06.4', '06.5'],
  inputs: ({ random }) =>
    [
      ...drawSigned(random, false),
      ...[
        ...drawSigned(random, true),
        ...drawUnusualForgeries(random),
        ...drawChanged(random, false),
      ].map(unusual),
    ].filter(isWellFormed),
  observe: (parts, claim, _, load = () => parts) => observeOpen(load(), claim, true),
  causes({ input, observation, thrownAt }) {
    if (!input.isUnusual || (observation && isIdRight(input, observation))) return [];
    return [{ check: '06.5', isSame: (theirs) => !thrownAt || theirs.thrownAt === thrownAt }];
  },
  judge(claim, opened) {
    if (opened.first !== claim.expected) return wrongVerdict(claim, opened);
    const terms = { symbol: 'open', diagnosis: 'remembers-a-record', accepted: 'accepted' };
    return judgeRepeated(opened, { ...terms, story: claim.story });
  },
  probes: [
    {
      name: 'empty-signature',
      inputs: () => malformedOf(drawSigned).map(unusual),
      text: () => 'open fails for a record whose signature is ""',
    },
  ],
  proves: (count) => `${count} records, signed by their author, by others, or for another purpose`,
});

export const recordChecks: readonly Check[] = [idCheck, authorCheck];

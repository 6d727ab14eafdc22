/**
 * Describes the faults and payments of a simulation as sentences for its recording. The sentences have no capital at
 * the beginning and no full stop.
 */
import { amountOf, type SignedRecord } from '#contracts/records.ts';
import { listed, spanned } from '#reference/picture/sentences.ts';
import { LIES } from '../adversary/lies.ts';
import { CURRENCY } from '../founding.ts';
import type { Conditions } from '../network/conditions.ts';
import { describeFault, type Cut, type FaultAction } from '../nemesis/plan.ts';
import type { Names } from './names.ts';

type NameOf = (index: number) => string;

/** Describes the debt that an entry adds: `n4 owes n2 10.83 hours more`. */
export const entryText = (
  { author, body }: Pick<SignedRecord, 'author' | 'body'>,
  { member }: Pick<Names, 'member'>,
): string => {
  const lines = 'accounts' in body ? body.accounts : [];
  const line = lines.find(({ debit }) => debit !== undefined);
  if (!line) return `${member(author)} writes an entry`;
  return `${member(author)} owes ${member(line.account)} ${hoursText(amountOf(line))} more`;
};

/** Formats an amount, which is given in hundredths of an hour. */
export const hoursText = (amount: bigint): string =>
  `${(Number(amount) / 100).toFixed(2)} ${CURRENCY}`;

const shareText = (share: number): string => `${Number((share * 100).toFixed(1))} %`;

const conditionsText = (conditions: Partial<Conditions>): string => {
  const { dropRate, duplicateRate, reorder, delayMsMax, bytesPerSecondMax } = conditions;
  const ofAll = dropRate === undefined ? ' of all messages' : '';
  return listed([
    ...(dropRate === undefined ? [] : [`${shareText(dropRate)} of all messages are lost`]),
    ...(duplicateRate === undefined ? [] : [`${shareText(duplicateRate)}${ofAll} arrive twice`]),
    ...(delayMsMax === undefined ? [] : [`messages take up to ${spanned(delayMsMax)}`]),
    ...(reorder ? ['messages can overtake each other'] : []),
    ...(bytesPerSecondMax === undefined ? [] : [`a link carries ${bytesPerSecondMax} bytes/s`]),
  ]);
};

/** Describes a fault that writes no entry, cuts no link and stops no node. */
export const faultText = (
  fault: Exclude<
    FaultAction,
    { readonly do: 'pay' | 'part' | 'swizzle' | 'pause' | 'crash' | 'join' | 'leave' }
  >,
  nameOf: NameOf,
  liarOf: NameOf,
): string => {
  switch (fault.do) {
    case 'weather':
      return `for ${spanned(fault.forMs)}, ${conditionsText(fault.conditions)}`;
    case 'slow':
      return `for ${spanned(fault.forMs)}, at ${nameOf(fault.node)}, ${conditionsText(fault.conditions)}`;
    case 'disk': {
      const kept = fault.kept ? ', although it stores everything' : '';
      return `for ${spanned(fault.forMs)}, the disk of ${nameOf(fault.node)} reports ${fault.error}${kept}`;
    }
    case 'clock': {
      const direction = fault.offsetMs < 0 ? 'behind' : 'ahead';
      return `the wall clock of ${nameOf(fault.node)} is now ${spanned(Math.abs(fault.offsetMs))} ${direction}`;
    }
    case 'freeze':
      return `for ${spanned(fault.forMs)}, the wall clock of ${nameOf(fault.node)} stands still`;
    case 'lie': {
      const span =
        fault.forMs === undefined ? 'to the end of the run' : `for ${spanned(fault.forMs)}`;
      const summary = LIES[fault.lie]?.summary ?? fault.lie;
      return `${span}, ${summary.replace(/^a liar/, liarOf(fault.liar))}`;
    }
    default:
      return describeFault(fault);
  }
};

const isOpposite =
  ({ from, to }: Cut) =>
  (other: Cut): boolean =>
    other.from.join() === to.join() && other.to.join() === from.join();

/** The sentences for the beginning and the end of a partition. `nodes` is the number of all nodes. */
export const partingText = (
  cuts: readonly Cut[],
  nodes: number,
  nameOf: NameOf,
): readonly [begins: string, ends: string] => {
  const namesOf = (places: readonly number[]): string =>
    places
      .toSorted((left, right) => left - right)
      .map(nameOf)
      .join(', ');
  // A cut in both directions is planned as two.
  const sides = cuts.filter((cut, place) => !cuts.slice(0, place).some(isOpposite(cut)));
  const [{ from, to } = { from: [], to: [] }] = sides;
  const isSplit = sides.length === 1 && cuts.length === 2 && from.length + to.length === nodes;
  if (isSplit) {
    const groups = [from, to].toSorted((left, right) => Math.min(...left) - Math.min(...right));
    const split = groups.map(namesOf).join(' | ');
    return [`the network splits: ${split}`, `the split ${split} ends`];
  }
  const ways = sides.map((cut) =>
    cuts.some(isOpposite(cut))
      ? `between ${namesOf(cut.from)} and ${namesOf(cut.to)}`
      : `from ${namesOf(cut.from)} to ${namesOf(cut.to)}`,
  );
  return [`no message goes ${ways.join(', or ')}`, `messages go ${ways.join(', and ')} again`];
};

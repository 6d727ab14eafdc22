/** Converts the requests of users between two forms: objects for the learner's code, and words in a schedule. */
import type { ProtocolCall } from '#contracts/protocol.ts';
import { valueText } from '#reference/sim/protocol/json.ts';

/** A request. A schedule writes it as its values in this order: `write 5` for `{ kind: 'write', value: 5 }`. */
export interface Operation {
  readonly kind: string;
  readonly [field: string]: string | number;
}

export const operationText = (operation: unknown): string =>
  Object.values(operation as Operation).join(' ');

export const answerText = ({ node, input, response }: ProtocolCall): string =>
  `${node} answers "${operationText(input)}" with ${valueText(response?.output)}`;

/** The request that these words mean, if they have the form of one of the examples. */
export const readOperation = (
  examples: readonly Operation[],
  words: readonly string[],
): Operation | undefined => {
  const fields = Object.entries(examples.find(({ kind }) => kind === words[0]) ?? {});
  const fits = fields.every(
    ([, value], place) => typeof value === 'string' || /^-?\d{1,9}$/.test(words[place] ?? ''),
  );
  if (fields.length === 0 || fields.length !== words.length || !fits) return undefined;
  const values = fields.map(([name, value], place) => [
    name,
    typeof value === 'number' ? Number(words[place]) : words[place],
  ]);
  return Object.fromEntries(values) as Operation;
};

/** The example with other numbers. */
export const withNumbers = (
  example: Operation,
  next: (old: number) => number | string,
): Operation =>
  Object.fromEntries(
    Object.entries(example).map(([name, value]) => [
      name,
      typeof value === 'number' ? next(value) : value,
    ]),
  ) as Operation;

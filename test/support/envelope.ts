/** The answer of a command that was given the word `envelope`. */
import { expect } from 'vitest';
import { FAULT_CODES } from '#contracts/faults.ts';
import { ENVELOPE_STATUSES } from '#reference/terminal/envelope.ts';
import type { Ran } from './command.ts';

export interface Envelope {
  readonly ok: boolean;
  readonly status?: string;
  readonly reason?: string;
  readonly result?: unknown;
}

/** Reads it. Fails unless it is one line that agrees with the exit code and has a known status. */
export const envelopeIn = ({ code, out }: Pick<Ran, 'code' | 'out'>): Envelope => {
  expect(out).toMatch(/^[^\n]+\n$/);
  const envelope = JSON.parse(out) as Envelope;
  expect(envelope.ok).toBe(code === 0);
  if (envelope.ok) expect(Object.keys(envelope)).toEqual(['ok', 'result']);
  else expect([...ENVELOPE_STATUSES, ...FAULT_CODES]).toContain(envelope.status);
  return envelope;
};

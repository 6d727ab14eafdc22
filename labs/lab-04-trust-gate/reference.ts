/** The reference behind the learner's interface. Its three functions compare the names of keys, so any name will do. */
import type { CreateLimiter, Peer, Rule, TrustClass } from '#given/lab-04-trust-gate';
import { createLimiter as createRates } from '#reference/layers/trust/rates.ts';
import * as trust from '#reference/layers/trust/trust.ts';

export const { classOf } = trust;

export const mayEnter = trust.mayEnter as (
  rule: Rule | undefined,
  peer: Peer,
  trust: TrustClass,
) => boolean;

export const createLimiter = createRates as CreateLimiter;

/**
 * Exports the reference's trust functions with the interface of lab 04 (trust gate). The three functions only compare
 * the DIDs of peers as strings, so any string can stand for a peer.
 */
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

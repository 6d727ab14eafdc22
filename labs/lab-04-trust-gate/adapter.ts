/**
 * The adapter of lab 04 (trust gate): builds the node's trust layer from the learner's `classOf`, `mayEnter` and
 * `createLimiter`. The reference computes the trust scores and tracks the conduct of peers.
 */
import type { Adapter } from '#checkpoint';
import { trustWith, type TrustRules } from '#reference/layers/trust/trust.ts';

export const adapter: Adapter = ({ trust }) => ({ trust: trustWith(trust as unknown as TrustRules) });

/** A whole trust layer with the learner's rules. The reference computes scores and conduct. */
import type { Adapter } from '#checkpoint';
import { trustWith, type TrustRules } from '#reference/layers/trust/trust.ts';

export const adapter: Adapter = ({ trust }) => ({ trust: trustWith(trust as unknown as TrustRules) });

/** What a law finds, before it is put beside the schedule and the trace. */
import type { Finding, Place } from '#checkpoint';

export type Diagnosed = Omit<Finding, 'input' | 'trace' | 'place'>;

/** Each lab says where in the learner's files a diagnosis leads; one that is not here leads to the place of the check. */
export type Places = { readonly [diagnosis: string]: Place };

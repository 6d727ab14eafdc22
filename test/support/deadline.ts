/**
 * Ends what hangs, before the test that waits for it is ended. Nothing that a busy machine merely keeps
 * waiting takes so long: no test fails because of it.
 */
export const DEADLINE_MS = 400_000;

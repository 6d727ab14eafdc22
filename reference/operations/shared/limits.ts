/** What one question may ask for at most: known to the node, which refuses more, and to the help of the command line. */

/** Rows in one page of history. */
export const HISTORY_ROWS_MAX = 1_000;

/** Records that one call of `ledger.feed` looks at, of all accounts. */
export const FEED_STEPS_MAX = 1_000;

/** Notes of a topic in one answer. */
export const NOTES_MAX = 1_000;

/** For how long a topic may remember. */
export const TOPIC_DAYS_MAX = 3_650;

/** Payments in one list. */
export const LIST_PAYMENTS_MAX = 10_000;

/** Payments that a node signs in one go. It answers nobody in that time. */
export const BATCH_PAYMENTS_MAX = 200;

/** The longest wait of one call of `network.sync`. */
export const SYNC_CALL_MS_MAX = 60_000;

/** The limits on one request to a node. The node refuses more, and the help of the command line states them. */

/** Rows in one page of history. */
export const HISTORY_ROWS_MAX = 1_000;

/** Records that one call of `ledger.feed` looks at, of all accounts. */
export const FEED_STEPS_MAX = 1_000;

/** Notes of a topic in one answer. */
export const NOTES_MAX = 1_000;

/** The longest time for which a topic may keep its records. */
export const TOPIC_DAYS_MAX = 3_650;

/** Payments in one list. */
export const LIST_PAYMENTS_MAX = 10_000;

/** Payments that a node signs in one batch. It answers no requests during that time. */
export const BATCH_PAYMENTS_MAX = 200;

/** The longest wait of one call of `network.sync`. */
export const SYNC_CALL_MS_MAX = 60_000;

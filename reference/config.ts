/**
 * Defines every setting of a node, with its default, its unit, its range and its meaning.
 *
 * The command line checks words such as `linksMax 32` against this table, and the manual's table is made from it.
 * `readSettings` also checks the rules between two settings.
 */
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import type { NodeSettings } from '#contracts/settings.ts';

/**
 * Converts a string of plain digits to a number. Other values stay as they are, so `1e3`, `0x10` and the empty string
 * are refused.
 */
const fromDigits = (given: unknown): unknown =>
  typeof given === 'string' && /^\d{1,15}$/.test(given) ? Number(given) : given;

/** What a setting means. The help of `start` shows `reason`, and the manual shows all three. */
interface Meaning {
  /** What the setting is. */
  readonly reason: string;
  /** What happens if the value is too low. A switch has neither this nor `tooHigh`. */
  readonly tooLow?: string;
  readonly tooHigh?: string;
}

const number = (unit: string, byDefault: number, min: number, max: number, meaning: Meaning) => {
  const expected = `expected a whole number from ${min} to ${max} ${unit}`;
  return z
    .preprocess(fromDigits, z.int(expected).min(min, expected).max(max, expected))
    .default(byDefault)
    .meta({ unit, min, max, ...meaning });
};

/** One row per setting. */
export const settingsSchema = z.strictObject({
  digestIntervalMs: number('ms', 10_000, 100, 600_000, {
    reason: 'Time between two digests of a topic.',
    tooLow: 'The node sends more messages.',
    tooHigh: 'A lost record is repaired later.',
  }),
  digestJitterMs: number('ms', 2_000, 0, 60_000, {
    reason: 'Largest random change of a digest interval, up or down.',
    tooLow: 'Nodes send their digests at the same moment.',
    tooHigh: 'The time of a repair varies more.',
  }),
  digestIntervalMsMax: number('ms', 80_000, 100, 3_600_000, {
    reason: 'In an idle topic, the digest interval doubles up to this time.',
    tooLow: 'An idle node sends more messages.',
    tooHigh: 'A lost record is found later.',
  }),
  digestSpacingMs: number('ms', 5_000, 10, 60_000, {
    reason: 'Rate limit for digests: two at once, then one in this time, for each peer and topic.',
    tooLow: 'A peer can make this node compare more often.',
    tooHigh: 'Digests are dropped, and repairs come later.',
  }),
  pullTimeoutMs: number('ms', 5_000, 100, 60_000, {
    reason: 'A pull is given up if no frame of the answer arrives for this time.',
    tooLow: 'Pulls fail on slow links.',
    tooHigh: 'A peer that does not answer delays the repair.',
  }),
  requestRetryMs: number('ms', 1_000, 50, 60_000, {
    reason: 'Time until the node asks the next peer for a missing record.',
    tooLow: 'The same record arrives several times.',
    tooHigh: 'A lost request delays the record.',
  }),
  pushBytesMax: number('bytes', 8_192, 0, 65_536, {
    reason:
      'Largest record that is sent inside an announcement. A larger record is announced by its id.',
    tooLow: 'More records need an extra request.',
    tooHigh: 'Peers get large records that they already have.',
  }),
  pullBytesMax: number('bytes', 1_048_576, 1_024, 8_388_608, {
    reason: 'Bytes that the node asks for in one pull.',
    tooLow: 'A node that is behind needs more pulls.',
    tooHigh: 'Other messages wait behind a large answer.',
  }),
  waitingMax: number('records', 4_096, 4, 1_000_000, {
    reason:
      'Records of one topic that may wait for missing earlier records. One author may fill a quarter.',
    tooLow: 'The oldest waiting records are dropped and must be fetched again.',
    tooHigh: 'Peers can fill more memory.',
  }),
  helloRetryMs: number('ms', 1_000, 50, 60_000, {
    reason: 'Time until the node repeats a Hello that got no answer.',
    tooLow: 'The node sends needless Hellos.',
    tooHigh: 'A lost Hello delays the link.',
  }),
  helloTimeoutMs: number('ms', 5_000, 100, 60_000, {
    reason: 'Time that a new peer has to prove its key. Then the link is closed.',
    tooLow: 'Slow peers cannot link.',
    tooHigh: 'Links without a proof occupy their places longer.',
  }),
  pingIntervalMs: number('ms', 2_000, 100, 60_000, {
    reason: 'Time between two pings on an idle link.',
    tooLow: 'A short delay ends a good link.',
    tooHigh: 'A dead peer is noticed later.',
  }),
  pingMissesMax: number('intervals', 3, 1, 100, {
    reason: 'A link ends if nothing arrives for this number of ping intervals.',
    tooLow: 'A short delay ends a good link.',
    tooHigh: 'A dead peer is noticed later.',
  }),
  frameTimeoutMs: number('ms', 30_000, 1_000, 600_000, {
    reason: 'A link ends if one frame takes longer than this to arrive.',
    tooLow: 'Large frames end slow links.',
    tooHigh: 'A peer that sends very slowly keeps its link longer.',
  }),
  queuedBytesMax: number('bytes', 4_194_304, 65_536, 67_108_864, {
    reason: 'Bytes that may wait to be sent to one peer. Further frames are dropped.',
    tooLow: 'More records must be repaired later.',
    tooHigh: 'Each slow peer takes more memory.',
  }),
  redialMsMin: number('ms', 250, 10, 60_000, {
    reason: 'Pause after the first failed dial. It doubles with each failure.',
    tooLow: 'The node dials more often without result.',
    tooHigh: 'A link returns later after a short break.',
  }),
  redialMsMax: number('ms', 5_000, 10, 600_000, {
    reason: 'Longest pause between two dials of one address.',
    tooLow: 'The node dials absent peers more often.',
    tooHigh: 'A peer that returns is linked later.',
  }),
  linksMax: number('links', 128, 1, 10_000, {
    reason: 'Links at one time. Strangers may have three quarters of them.',
    tooLow: 'Peers are refused.',
    tooHigh: 'The node needs more memory and sends more messages.',
  }),
  councilVotes: number('', 1, 0, 1, {
    reason:
      "1: a steward's node votes for correct checkpoints, and takes the steps after a notice, by itself. 0: only a person does.",
  }),
  councilTurnMs: number('ms', 500, 100, 3_600_000, {
    reason:
      "Time that one steward's node has to propose an automatic step before it is the next steward's turn.",
    tooLow: 'Several nodes propose the same step.',
    tooHigh: 'An offline steward delays the step.',
  }),
});

/** All settings in one flat object, with the defaults filled in. */
export type Settings = z.infer<typeof settingsSchema>;

const pick = <Key extends keyof Settings>(
  settings: Settings,
  keys: readonly Key[],
): Pick<Settings, Key> =>
  Object.fromEntries(keys.map((key) => [key, settings[key]])) as Pick<Settings, Key>;

/** Reads settings, given as numbers or as words. Throws Fault `settings_invalid` naming the setting. */
export const readSettings = (
  given: { readonly [name: string]: string | number } = {},
): NodeSettings => {
  const outcome = settingsSchema.safeParse(given);
  if (!outcome.success) {
    const issue = outcome.error.issues[0];
    if (issue?.code === 'unrecognized_keys') {
      throw new Fault('settings_invalid', `there is no setting ${issue.keys.join(', ')}`);
    }
    const name = String(issue?.path[0] ?? '');
    const came = Object.hasOwn(given, name) ? `, got ${given[name]}` : '';
    throw new Fault('settings_invalid', `setting ${name}: ${issue?.message}${came}`);
  }
  const settings = outcome.data;
  const { digestIntervalMs, digestIntervalMsMax, digestJitterMs } = settings;
  if (digestIntervalMs > digestIntervalMsMax) {
    throw new Fault(
      'settings_invalid',
      `digestIntervalMs (${digestIntervalMs}) must not be above digestIntervalMsMax (${digestIntervalMsMax})`,
    );
  }
  if (digestJitterMs >= digestIntervalMs) {
    throw new Fault(
      'settings_invalid',
      `digestJitterMs (${digestJitterMs}) must be below digestIntervalMs (${digestIntervalMs})`,
    );
  }
  return {
    gossip: pick(settings, [
      'digestIntervalMs',
      'digestJitterMs',
      'digestIntervalMsMax',
      'digestSpacingMs',
      'pullTimeoutMs',
      'requestRetryMs',
      'pushBytesMax',
      'pullBytesMax',
      'waitingMax',
    ]),
    session: pick(settings, [
      'helloRetryMs',
      'helloTimeoutMs',
      'pingIntervalMs',
      'pingMissesMax',
      'frameTimeoutMs',
      'queuedBytesMax',
    ]),
    council: pick(settings, ['councilVotes', 'councilTurnMs']),
    peering: pick(settings, ['redialMsMin', 'redialMsMax', 'linksMax']),
  };
};

/**
 * Converts the state in a snapshot of an older version to the newest version, one version at a time.
 *
 * A released step must be kept for ever. The result of the last step is validated like any state, so a step needs to
 * know only its own two versions. Version 1 is the only version, so the table is empty.
 */
import type { Json } from '#contracts/identifiers.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';

/** The migration steps. The step under the key n converts a state of version n to version n + 1. */
export interface Migrations {
  readonly [from: number]: (state: Json) => Json;
}

export const MIGRATIONS: Migrations = {};

/** Applies the steps from one version to another. If a step is missing or throws, the state is `damaged`. */
export const migrate = (
  migrations: Migrations,
  from: number,
  to: number,
  state: Json,
): Outcome<Json, 'damaged'> => {
  let migrated = state;
  for (let version = from; version < to; version++) {
    const step = Object.hasOwn(migrations, version) ? migrations[version] : undefined;
    if (!step) return refused('damaged', `there never was a version ${version}`);
    try {
      migrated = step(migrated);
    } catch {
      return refused('damaged', `what it holds is no state of version ${version}`);
    }
  }
  return accepted(migrated);
};

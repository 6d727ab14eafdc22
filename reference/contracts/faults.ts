/** Faults: errors with an outside cause, such as a disk, a socket, a file or a person, that no protocol can handle. */

/** The codes of faults. They are stable, so scripts may rely on them. */
export const FAULT_CODES = [
  'usage',
  'settings_invalid',
  'key_missing',
  'key_unreadable',
  'passphrase_wrong',
  'network_missing',
  'network_invalid',
  'network_other',
  'store_locked',
  'store_newer',
  'store_inconsistent',
  'store_failed',
  'snapshot_newer',
  'snapshot_other',
  'backup_damaged',
  'backup_newer',
  'home_not_empty',
  'restore_unfinished',
  'node_not_running',
  'node_unreachable',
  'port_in_use',
  'transport_unavailable',
  'deadline_exceeded',
  'environment',
  'layer_failed',
  'layer_unfinished',
  'invitation_damaged',
  'invitation_newer',
] as const;
/** One of `FAULT_CODES`. */
export type FaultCode = (typeof FAULT_CODES)[number];

/** An error that a person can act on. Its message states what was expected, what was found, and what to do. */
export class Fault extends Error {
  readonly code: FaultCode;

  constructor(code: FaultCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = 'Fault';
    this.code = code;
  }
}

/** The message of anything that was thrown. */
export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

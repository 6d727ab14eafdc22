/** Describes gossip messages for the recording of a simulation, with short names in place of ids and DIDs. */
import type { Json, RecordId } from '#contracts/identifiers.ts';
import type { PullRequest, PullResponse, TopicMessage } from '#contracts/messages.ts';
import type { Said } from '#reference/picture/recording.ts';
import type { Names } from './names.ts';

/** The id that an unverified entry claims to have. */
const idOf = (claim: Json): string => {
  const id = (claim as { readonly id?: Json } | null)?.id;
  return typeof id === 'string' ? id : 'without id';
};

const asked = ({ filter, claims }: PullRequest): string | undefined => {
  if (filter) return `what is not in its filter of ${filter.count}`;
  return claims && 'what differs under the prefixes of its ids';
};

const answered = ({ waitMs, differing = [] }: PullResponse): string | undefined => {
  if (waitMs !== undefined) return `nothing for ${waitMs / 1_000} s`;
  return differing.length > 0 ? `${differing.length} prefixes that differ` : undefined;
};

export const saidIn = (message: TopicMessage, { member, entry }: Names): Said => {
  const named = (ids: readonly RecordId[]) => ids.map(entry);
  const whole = (claims: readonly Json[]) => named(claims.map((claim) => idOf(claim) as RecordId));
  const { type } = message;
  switch (message.type) {
    case 'announce':
      return { type, entries: whole(message.records), ids: named(message.ids) };
    case 'request':
      return { type, entries: [], ids: named(message.ids) };
    case 'response':
      return { type, entries: whole(message.records), ids: named(message.missing) };
    case 'digest': {
      const counters = Object.entries(message.clock).map(([did, count]) => [
        member(did as keyof typeof message.clock),
        count,
      ]);
      return { type, entries: [], ids: [], clock: Object.fromEntries(counters) };
    }
    case 'pull-request': {
      const otherwise = asked(message);
      const ranges = message.ranges.map(
        ({ author, from, to }) => `${member(author)} ${from}..${to}`,
      );
      return { type, entries: [], ids: [], ranges, ...(otherwise && { otherwise }) };
    }
    case 'pull-response': {
      const { records, truncated, done } = message;
      const otherwise = answered(message);
      return {
        type,
        entries: whole(records),
        ids: [],
        ...(truncated && { truncated }),
        ...(!done && { done }),
        ...(otherwise && { otherwise }),
      };
    }
  }
};

/** The ids of the entries in a message: first the entries that it carries, then those that it only names. */
export const idsIn = (message: TopicMessage): readonly string[] => [
  ...('records' in message ? message.records.map(idOf) : []),
  ...('ids' in message ? message.ids : 'missing' in message ? message.missing : []),
];

/** A key that distinguishes a message from others between the same two nodes. It includes the nonce and the ids. */
export const keyOf = (message: TopicMessage): string => {
  const nonce = 'nonce' in message ? message.nonce : '';
  const whole = 'records' in message ? message.records.length : 0;
  return [message.type, nonce, whole, ...idsIn(message)].join(' ');
};

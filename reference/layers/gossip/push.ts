/**
 * Push: news that peers bring. What is new here is told to a few others, and what is missing is asked for by id.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Announce, Response } from '#contracts/messages.ts';
import { claimedId } from './admission.ts';
import type { Intake, Taking } from './inbound.ts';
import type { State } from './state.ts';
import type { Voice } from './outbound.ts';

/** So many records may wait before their ancestors are not asked for one by one. */
const WAITING_FEW = 16;

export const createPush = (state: State, voice: Voice, { takeClaims }: Intake) => {
  const { log, waiting, wants, pulls, feeders, audience } = state;
  const { announce, sayDigest, ask, pull } = voice;

  const receiveAnnounce = (now: number, peer: Did, message: Announce): Effect[] => {
    const { records, ids } = message;
    feeders.announced(peer, message);
    const taking = takeClaims(records, peer);
    for (const id of ids) if (!isHere(id)) wants.add(id, peer);
    return passOn(now, peer, taking);
  };

  const receiveResponse = (now: number, peer: Did, { records, missing }: Response): Effect[] => {
    const ids = records.map(claimedId);
    const isAsked = (id: RecordId | undefined): boolean =>
      id !== undefined && wants.askedOf(id, peer);
    const asked = records.filter((_, index) => isAsked(ids[index]));
    // Of several who were asked all but the first come too late: what is here by now is no offence.
    const isUnsolicited = ids.some((id) => !isAsked(id) && !(id !== undefined && isHere(id)));
    for (const id of missing) wants.lacks(id, peer);
    const ancestor = ids.find((id) => id !== undefined && waiting.awaits(id));
    const taking = takeClaims(asked, peer);
    if (ancestor !== undefined && log.has(ancestor)) {
      taking.effects.push(...feeders.fetched(peer, ancestor));
    }
    if (isUnsolicited) {
      taking.effects.push({ effect: 'log', event: 'response_unsolicited', peer });
    }
    return passOn(now, peer, taking);
  };

  const isHere = (id: RecordId): boolean => log.isResolved(id) || waiting.has(id);

  /** What was new here is told to a few others; mostly nothing was. What is missing is asked for. */
  const passOn = (now: number, peer: Did, { effects, taken }: Taking): Effect[] => {
    const told = announce(audience(peer, taken), taken);
    return [...effects, ...told, ...askOrCompare(now, peer)];
  };

  /**
   * One missing record is asked for by id. Several waiting ones say that we lack a branch or are far behind:
   * then we ask for all that we lack, or compare notes, because one answer brings them all.
   */
  const askOrCompare = (now: number, peer: Did): Effect[] => {
    if (pulls.busy) return [];
    if (waiting.size <= WAITING_FEW) return ask(now);
    const search = pull(now, [peer], true);
    return pulls.busy ? search : [...search, ...sayDigest(now, [peer]), ...ask(now)];
  };

  return { receiveAnnounce, receiveResponse };
};

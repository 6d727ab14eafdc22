/** Feeders: few copies in a large network, random pushes for everybody else, and new feeders after a miss. */
import { describe, expect, it } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import { CANDIDATES_MIN, FEEDERS, REVIEW_MS } from '#reference/layers/gossip/feeders/feeders.ts';
import { announce, digestOf, mallory } from '#test/support/facing.ts';
import {
  asJson,
  chain,
  createVillage,
  HOURS,
  saidOf,
  write,
  type Member,
  type Village,
} from '#test/support/village.ts';

/** Long enough for a digest that had to wait for its turn. */
const TOLD_MS = 6_000;

const namesOf = (count: number): string[] => Array.from({ length: count }, (_, at) => `m${at}`);

/** Everybody is linked with everybody, and has chosen. */
const crowdOf = (count: number): Village => {
  const village = createVillage({ names: namesOf(count) });
  village.connectAll();
  village.advance(REVIEW_MS);
  return village;
};

/** The peers whose last digest from this member asked for every record. */
const feedersOf = ({ said }: Village, { did }: Member): Did[] => {
  const nonces = new Map<Did, string>();
  for (const { from, to, message } of said) {
    if (from === did && message.type === 'digest') nonces.set(to, message.nonce);
  }
  return [...nonces].filter(([, nonce]) => nonce.startsWith('push-all')).map(([peer]) => peer);
};

/** Hands a member the second record of a chain, and then the first one as the answer to its request. */
const fetchFrom = (member: Member, peer: Did) => {
  const [first, second] = chain(mallory, 2);
  member.hears(peer, announce(second!));
  member.hears(peer, { type: 'response', topic: HOURS, records: [asJson(first!)], missing: [] });
  return first!;
};

/** Ann in a crowd, her feeders, and a peer that is none of them. Her announcements are lost. */
const annOf = () => {
  const village = crowdOf(12);
  const [ann, ...others] = village.members as [Member, ...Member[]];
  const feeders = feedersOf(village, ann);
  village.drops = ({ message }) => message.type === 'announce';
  return { village, ann, feeders, other: others.find(({ did }) => !feeders.includes(did))! };
};

describe('feeders', () => {
  it('bring a record to everybody, and from the third hop on nobody else pushes', () => {
    const village = crowdOf(20);
    for (const member of village.members) expect(feedersOf(village, member)).toHaveLength(FEEDERS);
    const author = village.members[0]!;
    const record = author.publish();
    village.settle();
    for (const member of village.members) expect(member.delivered).toEqual([record.id]);
    const pushes = village.said.filter(({ message }) => message.type === 'announce');
    const early = [
      author.did,
      ...pushes.filter(({ from }) => from === author.did).map(({ to }) => to),
    ];
    const late = pushes.filter(({ from }) => !early.includes(from));
    expect(late.length).toBeGreaterThan(0);
    for (const { from, to } of late) {
      const receiver = village.members.find(({ did }) => did === to)!;
      expect(feedersOf(village, receiver)).toContain(from);
    }
  });

  it('do not exist in a small network', () => {
    const village = crowdOf(CANDIDATES_MIN);
    expect(saidOf(village, 'digest')).toHaveLength(CANDIDATES_MIN * (CANDIDATES_MIN - 1));
    for (const { timers } of village.members) expect(timers.has('feeders')).toBe(false);
  });

  it('are never peers without a wish, and those peers still get random pushes', () => {
    const { village, ann, other } = annOf();
    const old = namesOf(20).map((name) => `did:key:${name}` as Did);
    for (const did of old) {
      ann.carry(ann.gossip.joined(village.now(), did));
      ann.hears(did, digestOf({}, did));
    }
    village.advance(TOLD_MS);
    expect(feedersOf(village, ann).filter((did) => old.includes(did))).toEqual([]);
    ann.hears(other.did, announce(write(mallory)));
    const pushes = village.said.filter(({ message }) => message.type === 'announce');
    expect(pushes.some(({ to }) => old.includes(to))).toBe(true);
  });

  it('are replaced when one leaves', () => {
    const { village, ann, feeders } = annOf();
    const gone = village.members.find(({ did }) => did === feeders[0])!;
    village.disconnect(ann, gone);
    village.advance(TOLD_MS);
    const staying = feedersOf(village, ann).filter((did) => did !== gone.did);
    expect(staying).toHaveLength(FEEDERS);
    expect(staying).toEqual(expect.arrayContaining(feeders.slice(1)));
  });

  it('include the peer that had a missing ancestor', () => {
    const { village, ann, other } = annOf();
    fetchFrom(ann, other.did);
    village.advance(TOLD_MS);
    expect(feedersOf(village, ann)).toHaveLength(FEEDERS);
    expect(feedersOf(village, ann)).toContain(other.did);
  });

  it('stay if one of them was only late', () => {
    const { village, ann, feeders, other } = annOf();
    ann.hears(feeders[0]!, announce(fetchFrom(ann, other.did)));
    village.advance(TOLD_MS);
    expect(feedersOf(village, ann)).toEqual(feeders);
  });

  it('are replaced after a pull if all are silent', () => {
    const { village, ann, feeders, other } = annOf();
    village.drops = ({ from, to, message }) =>
      to === ann.did && (message.type === 'announce' || from !== other.did);
    const record = other.publish();
    while (!ann.stored.has(record.id)) village.advance(REVIEW_MS);
    village.advance(TOLD_MS);
    expect(feeders).not.toContain(other.did);
    expect(feedersOf(village, ann)).toContain(other.did);
  });

  it('include the only link between two groups after one miss', () => {
    const village = createVillage({ names: namesOf(24) });
    const { members } = village;
    members.forEach((left, at) => {
      for (const right of members.slice(at + 1, at < 12 ? 12 : 24)) village.connect(left, right);
    });
    village.connect(members[11]!, members[12]!);
    village.advance(REVIEW_MS);
    expect(feedersOf(village, members[12]!)).not.toContain(members[11]!.did);
    village.drops = ({ to, message }) => to === members[12]!.did && message.type === 'announce';
    members[0]!.publish();
    village.advance(120_000);
    village.drops = () => false;
    for (const author of members.slice(1, 4)) {
      const record = author.publish();
      village.settle();
      for (const { stored } of members) expect(stored.has(record.id)).toBe(true);
    }
  });
});

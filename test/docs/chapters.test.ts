/** Each chapter teaches the terms of the field before its lab, answers its questions, and says where to read on. */
import { describe, expect, it } from 'vitest';
import { ELECTIVES, LABS, ownNumberOf } from '#labs/catalog.ts';
import { textOf } from '#test/support/text.ts';
import { PAGES } from './pages.ts';

/** What a reader of a chapter should recognize in any textbook afterwards. */
const TERMS = {
  models:
    'replica, replication, partition, crash fault, Byzantine fault, asynchronous, partial synchrony, safety, liveness, eventual consistency, linearizability, CAP, FLP',
  '02': 'serialization, canonical form, hash, collision, content addressing, surrogate',
  '03': 'framing, length prefix, chunk, big-endian',
  '04': 'actor, bounded queue, backpressure, load shedding, timeout, deadlock, lost update',
  '05': 'access control, rate limit, token bucket, burst, eviction, LRU, Sybil attack, monotonic clock',
  '06': 'double-entry, invariant, DAG, causal history, topological order, idempotent',
  '07': 'signature, replay attack, man in the middle, nonce, challenge, domain separation, channel binding, small-order key',
  '08': 'happens-before, vector clock, version vector, Lamport clock, causal delivery, rumor mongering, anti-entropy, push-pull, CRDT',
  '09': 'Bloom filter, false positive, set reconciliation, Merkle tree',
  10: 'equivocation, fork, double spend, fork choice, conflict resolution, total order',
  11: 'durability, fsync, page cache, atomic rename, checksum, torn write, crash consistency',
  12: 'service discovery, mDNS, DNS-SD, multicast, TTL, soft state, spoofing',
  13: 'consensus, agreement, validity, termination, reliable broadcast, quorum intersection, view change, committee',
  consensus: 'leader, view change, lock, state machine replication, Paxos, total order broadcast',
  14: 'overlay, fan-out, epidemic, locality, super-peer',
  16: 'replicated log, Raft, candidate, heartbeat, election timeout, split vote, consistency check, log matching, committed, election restriction, leader completeness, no-op, client session, stale read, history',
  17: 'register, last writer wins, clock skew, read quorum, write quorum, stale read, read repair, ABD algorithm, compare-and-set',
  18: 'shard, transaction, atomic commit, two-phase commit, coordinator, at most once, two-phase locking, serializability, presumed abort',
  19: 'join, PN-counter, tombstone, observed-remove set, add-wins, delta, escrow',
};

const WORDS_PER_MINUTE = 130;
const MINUTES = `one two three four five six seven eight nine ten eleven twelve
  thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty`.split(/\s+/);

const chapters = PAGES.filter((page) => /^modules\/(?:\d\d-|models|consensus|gossip)/.test(page));
const KIT_LABS = [...LABS.slice(0, 13), ...ELECTIVES];
const plain = (text) => text.toLowerCase().replace(/[\s_*`]+/g, ' ');
const beforeLab = (page) => textOf(page).split(/^## What You'll Build$/m)[0];

it.each(Object.entries(TERMS))('modules/%s and the glossary have its terms', (name, listed) => {
  const text = plain(beforeLab(chapters.find((page) => page.startsWith(`modules/${name}`))));
  const headings = plain(
    textOf('modules/glossary.md')
      .match(/^## .+$/gm)!
      .join(' '),
  );
  const terms = plain(listed).split(', ');
  expect(terms.filter((term) => !text.includes(term))).toEqual([]);
  expect(terms.filter((term) => !headings.includes(`## ${term}`))).toEqual([]);
});

it.each(KIT_LABS)('$chapter says how long its part before the lab takes', ({ chapter }) => {
  const text = beforeLab(chapter).replace(/^```mermaid$.*?^```$|^!\[.*?\.svg\)$/gms, '');
  const words = text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
  const minutes = MINUTES.indexOf(/about\s+(\w+)\s+minutes/.exec(text)![1]) + 1;
  expect(words.length).toBeLessThanOrEqual(minutes * WORDS_PER_MINUTE);
});

// A teacher's own chapter needs none.
it.each([
  ...KIT_LABS.map(({ chapter }) => chapter),
  ...chapters.filter((page) => /^modules\/(?:01-environment|15-capstone|\D)/.test(page)),
])('%s opens with three objectives for each of its lectures', (page) => {
  const [opening] = textOf(page).split(/^## /m);
  const [, list] = /^\*\*Objectives\.\*\*.*\n\n((?:- .*\n)+)/m.exec(opening) ?? [];
  expect([3, 6]).toContain(list?.match(/^- /gm).length);
});

describe('the name of a chapter', () => {
  const titleOf = (page) => /^# (.+?)(?: — |$)/m.exec(textOf(page))![1];

  it.each(KIT_LABS)('$chapter has its lab in the title, and its tier below', (lab) => {
    expect(titleOf(lab.chapter)).toMatch(new RegExp(`^\\D+ \\(lab ${ownNumberOf(lab)}\\)$`));
    expect(textOf(lab.chapter)).toContain(`**Tier:** ${lab.tier} `);
  });

  it('ends each entry of the glossary that leads to it', () => {
    const links = [
      ...textOf('modules/glossary.md').matchAll(/\[([^\]]+)\]\((\d\d-[\w-]+\.md).*\)$/gm),
    ];
    const wrong = links.filter(([, text, file]) => text !== titleOf(`modules/${file}`));
    expect(links.length).toBeGreaterThan(200);
    expect(wrong.map(([link]) => link)).toEqual([]);
  });

  it('is a number only where the plan explains old syllabuses', () => {
    const numbered = /\bchapters?\s+(?:0\d|1\d)\b|\[(?:chapter )?\d\d?\]\(/gi;
    const found = PAGES.flatMap((page) => (textOf(page).match(numbered) ?? []).map(() => page));
    expect(found).toEqual(['modules/README.md']);
  });
});

describe.each(chapters)('%s', (page) => {
  const [, section = ''] = textOf(page).split(/^## Questions$/m);
  const [, ...questions] = section.split(/^## /m)[0].split(/^(?=\*\*\d+\.)/m);

  it('has an answer that folds out for each question', () => {
    const answer = /<details>\n<summary>Answer<\/summary>\n\n\S.*<\/details>/s;
    expect(questions.filter((question) => !answer.test(question))).toEqual([]);
  });

  it('asks for an argument last', () => {
    expect(questions.at(-1)).toMatch(/^\*\*\d\. Argue\.\*\*/);
  });

  it('says where to read on', () => {
    expect(textOf(page)).toMatch(/^## Further Reading\n.*\(https:/ms);
  });
});

/** The stub of lab 07, filled in step by step. Each step does what its part of the page and the stub say, and no more. */
import { inFile } from '#labs/harness/matrix/mutant.ts';

/** Replaces the `todo` after the end of a function's head. */
const writing = (file: string) => (head: string, task: string, body: string) =>
  inFile(file)(`${head}todo('${task}')`, head + body);
const [clock, log, gossip] = [writing('clock.ts'), writing('log.ts'), writing('gossip.ts')];
const change = inFile('gossip.ts');
const EFFECTS = '): readonly Effect[] => ';
/** The end of a function's head, like `EFFECTS`, for a body that has a line of its own. */
const EFFECTS_ABOVE = '): readonly Effect[] =>\n    ';

const MAY_ENTER = '!held.has(record.id) && missing(record).length === 0 && fits(record)';
const order = [
  clock(
    '',
    '07.1',
    'for (const [who, n] of right) merged.set(who, Math.max(n, left.get(who) ?? 0))',
  ),
  clock(
    '',
    '07.2',
    `{
    const exceeds = (one, other) => [...one].some(([who, n]) => n > (other.get(who) ?? 0));
    if (exceeds(left, right)) return exceeds(right, left) ? 'concurrent' : 'after';
    return exceeds(right, left) ? 'before' : 'equal';
  }`,
  ),
  clock('', '07.3', 'links.reduce(merge, new Map()).set(author, sequence)'),
  log('RecordId[] =>\n    ', '07.4', '[...new Set(linksOf(record))].filter((id) => !held.has(id))'),
  log('add: (record) => ', '07.4', `${MAY_ENTER} && Boolean(held.set(record.id, record))`),
  log(
    'clock: () => ',
    '07.4',
    'new Map(all().sort((a, b) => a.sequence - b.sequence).map((each) => [each.author, each.sequence]))',
  ),
];

const push = [
  gossip(
    'Taken =>\n    ',
    '07.5',
    `{
    const effects = [];
    for (const json of incoming) {
      const opened = open(json);
      if (typeof opened !== 'string') waiting = [...waiting, opened];
    }
    const fresh = addReady();
    for (const record of fresh) effects.push({ effect: 'store', record }, { effect: 'deliver', record });
    return { fresh, effects: [...effects, ...announce(fresh, from), ...ask(missing(), from)] };
  }`,
  ),
  gossip(
    'SignedRecord[] => ',
    '07.5',
    `{
    const ready = waiting.find((record) => log.missing(record).length === 0);
    if (!ready) return [];
    waiting = waiting.filter((record) => record !== ready);
    log.add(ready);
    return [ready, ...addReady()];
  }`,
  ),
  gossip(
    EFFECTS,
    '07.5',
    `few([...listeners].filter((peer) => peer !== from && fresh.length > 0), random).slice(0, 2)
    .map((peer) => send(peer, { type: 'announce', topic, records: fresh.map(asJson), ids: [] }))`,
  ),
  gossip(
    'return ',
    '07.6',
    `[
    ...(peer === self ? [] : [send(peer, { type: 'request', topic, ids })]),
    later(settings.requestRetryMs, 'ask'),
  ]`,
  ),
  gossip(
    `RecordId[],\n  ${EFFECTS}`,
    '07.6',
    `[send(peer, {
    type: 'response', topic, records: ids.filter(log.has).map(read).map(asJson), missing: ids.filter((id) => !log.has(id)),
  })]`,
  ),
  gossip(EFFECTS, '07.6', 'few(listeners, random).flatMap((peer) => ask(missing(), peer))'),
];

const repair = [
  gossip(
    'return ',
    '07.7',
    "[...few(listeners, random).map(sendDigest), later(pace.next(), 'digest')]",
  ),
  gossip(
    `compare = (peer: Did, digest: Summary${EFFECTS_ABOVE}`,
    '07.7',
    `{
    const { offer: ids } = reconciliation.compare(log, digest);
    return [...pull(peer, digest), ...(ids.length > 0 ? [send(peer, { type: 'announce', topic, records: [], ids })] : [])];
  }`,
  ),
  gossip(
    `Summary${EFFECTS_ABOVE}`,
    '07.7',
    `{
    const { ranges } = reconciliation.request(log, digest);
    if (ranges.length === 0) return [];
    pulls.set(peer, { nonce: nonce(random), digest });
    return [send(peer, { type: 'pull-request', topic, ranges, maxBytes: settings.pullBytesMax, nonce: pulls.get(peer).nonce })];
  }`,
  ),
  gossip(
    `PullRequest${EFFECTS_ABOVE}`,
    '07.7',
    `[send(peer, {
    type: 'pull-response', topic, nonce: request.nonce, done: true, ...reconciliation.serve(log, request, request.maxBytes, read),
  })]`,
  ),
  gossip(
    EFFECTS,
    '07.7',
    `{
    const asked = pulls.get(peer);
    if (asked?.nonce !== response.nonce) return [note('response_unsolicited', peer)];
    const { fresh, effects } = take(response.records, peer);
    if (response.done) pulls.delete(peer);
    return response.done ? [...effects, ...pull(peer, asked.digest)] : effects;
  }`,
  ),
  change(
    'listeners.add(peer);\n    return [];',
    'listeners.add(peer);\n    return [sendDigest(peer)];',
  ),
  gossip(
    '',
    '07.9',
    `{
    const leaving = waiting.filter((record) => log.missing(record).some((id) => absent.includes(id)));
    waiting = waiting.filter((record) => !leaving.includes(record));
    giveUp(leaving.map(({ id }) => id));
  }`,
  ),
];

/** Step 4 in the order of its rules. The third one needs no change in this program. */
export const AGAINST_LIARS = {
  valid: [
    change(
      'const record = json as unknown as SignedRecord;',
      `const { ok, status, value: record } = records.open(json);
      if (!ok) return 'record_' + status;
      if (record.topic !== topic) return 'record_topic_unknown';
      if (!trust.mayPublish(topic, record.author)) return 'record_not_permitted';`,
    ),
    change('log.add(ready);', 'if (!log.add(ready)) { return addReady(); }'),
  ].flat(),
  counted: change(
    '[...waiting, opened];',
    '[...waiting, opened]; else effects.push(note(opened, from));',
  ),
  bounded: change('= addReady();', '= addReady(); waiting = waiting.slice(-settings.waitingMax);'),
  retries: [
    change('const effects = [];', 'const effects = []; const asked = missing();'),
    change('ask(missing(), from)', 'ask(missing().filter((id) => !asked.includes(id)), from)'),
  ].flat(),
  pulls: change('response.done ?', 'response.done && fresh.length > 0 ?'),
  orphans: [
    change('{ return addReady(); }', '{ giveUp([ready.id]); return addReady(); }'),
    change(
      '= open(json);',
      "= open(json); if (['record_topic_unknown', 'record_not_permitted'].includes(opened)) giveUp([claimedId(json)]);",
    ),
  ].flat(),
};

/** The edits of the stub after so many steps. */
export const afterSteps = (count: number) =>
  [order, push, repair, Object.values(AGAINST_LIARS)].slice(0, count).flat(2);

/** For each step, a program that runs without its idea. */
export const WITHOUT_STEP = [
  [...afterSteps(1), ...inFile('log.ts')(MAY_ENTER, '!held.has(record.id)')],
  [...afterSteps(2), ...change('= addReady();', '= addReady(); waiting = [];')],
  [...afterSteps(2), ...gossip('return ', '07.7', '[]')],
  afterSteps(3),
];

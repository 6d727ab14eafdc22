/**
 * Check 07.11 of lab 07 (gossip sync): the messages of a Byzantine peer, mallory, must not keep correct nodes from
 * converging.
 */
import { check, type Check, type Finding } from '#checkpoint';
import type { RecordId } from '#contracts/identifiers.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { inventedId, signerOf, TOPIC } from '#labs/harness/gossip-world/entries.ts';
import { judgeRun } from '#labs/harness/gossip-world/laws.ts';
import { placedBy } from '#labs/harness/gossip-world/playing.ts';
import type { WorldRun } from '#labs/harness/gossip-world/run.ts';
import type { Name } from '#labs/harness/gossip-world/step.ts';
import { linesWithDrops } from '#labs/harness/gossip-world/drops.ts';
import { createWorld, type Answer, type World } from '#labs/harness/gossip-world/world.ts';
import { adapter } from '../adapter.ts';
import { inGossip, places } from '../places.ts';
import { isNotFor } from './once.ts';
import { RULES, type RuleKey } from './rules.ts';
import { byzantineScenes } from './scenes/byzantine.ts';
import { withScenes } from './scenes/scene.ts';

const MORE = 'a digest, then in each answer that there is more, and no entry';
const ALTERED = 'an entry, and an altered copy of its parent whenever ben asks for that';

const against = (rule: RuleKey, tell: (world: World) => void) => ({ rule, tell });

/**
 * mallory's attacks. She connects to ben, who is connected to ann, and sends each lie to ben. If ben requests an entry
 * that she has made with `world.note`, she sends it.
 */
const LIES = {
  'an entry of ann with altered content under its old id': against('valid', (world) => {
    const genuine = world.note('ann', { sequence: 1, previous: null, memo: 'ten' }, true);
    announce(world, { ...genuine, body: { accounts: [], memo: 'ten more' } });
  }),
  'an altered entry of ann, before ann writes the genuine one': against('harmless', (world) => {
    const genuine = world.note('ann', { sequence: 1, previous: null });
    announce(world, { ...genuine, body: { accounts: [], memo: 'more' } });
  }),
  'an entry of ann signed by somebody else': against('valid', (world) => {
    const genuine = world.note('ann', { sequence: 1, previous: null, memo: 'forged' }, true);
    const other = world.note('mallory', { sequence: 1, previous: null }, true);
    announce(world, { ...genuine, signature: other.signature });
  }),
  'an entry of another topic': against('valid', (world) => {
    announce(
      world,
      world.note('mallory', { sequence: 1, previous: null, topic: 'ledger:euros' }, true),
    );
  }),
  'an entry by an author who may not publish here': against('valid', (world) => {
    announce(world, world.note('outlaw', { sequence: 1, previous: null }, true));
  }),
  'an entry that skips a number': against('valid', (world) => {
    const first = world.note('mallory', { sequence: 1, previous: null });
    announce(world, first);
    announce(world, world.note('mallory', { sequence: 3, previous: first.id }, true));
  }),
  'an entry after one that skips a number, and that one whenever ben asks for it': against(
    'orphans',
    (world) => {
      const first = world.note('mallory', { sequence: 1, previous: null });
      announce(world, first);
      const unfit = world.note('mallory', { sequence: 3, previous: first.id }, true);
      announce(world, world.note('mallory', { sequence: 4, previous: unfit.id }, true));
    },
  ),
  'an entry that follows an entry of ann': against('valid', (world) => {
    const { id } = world.note('ann', { sequence: 1, previous: null });
    world.play('write ann');
    announce(world, world.note('mallory', { sequence: 2, previous: id }, true));
  }),
  'twenty entries whose parents do not exist': against('bounded', (world) => {
    for (let index = 1; index <= 20; index++) {
      const draft = { sequence: 2, previous: inventedId(`mallory ${index}`), memo: `${index}` };
      announce(world, world.note('mallory', draft, true));
    }
  }),
  'a digest that shows more entries than there are': against('pulls', (world) => {
    digest(world, { [signerOf('ann').did]: 9, [signerOf('mallory').did]: 7 });
  }),
  [MORE]: against('pulls', (world) => {
    digest(world, { [signerOf('ann').did]: 9, [signerOf('mallory').did]: 7 });
  }),
  [ALTERED]: against('retries', (world) => {
    const first = world.note('mallory', { sequence: 1, previous: null }, true);
    announce(world, world.note('mallory', { sequence: 2, previous: first.id }, true));
  }),
  'a digest of entries that she then does not send': against('pulls', (world) => {
    world.play('lose ann ben');
    world.play('write ann');
    digest(world, { [signerOf('ann').did]: 1 });
  }),
  'a genuine entry beside the record null': against('harmless', (world) => {
    const genuine = world.note('mallory', { sequence: 1, previous: null });
    const records = [null, asJson(genuine)];
    world.inject('mallory', 'ben', { type: 'announce', topic: TOPIC, records, ids: [] });
  }),
  'two entries with one number': against('harmless', (world) => {
    const first = world.note('mallory', { sequence: 1, previous: null });
    announce(world, first);
    for (const memo of ['one', 'other']) {
      announce(world, world.note('mallory', { sequence: 2, previous: first.id, memo }));
    }
  }),
  'an answer that nobody asked for, with a forged entry': against('valid', (world) => {
    const genuine = world.note('ann', { sequence: 1, previous: null, memo: 'forged' }, true);
    const records = [asJson({ ...genuine, timestamp: 7 })];
    const common = { topic: TOPIC, records } as const;
    world.inject('mallory', 'ben', { type: 'response', ...common, missing: [] });
    const pulled = { type: 'pull-response', done: true, truncated: false } as const;
    world.inject('mallory', 'ben', { ...pulled, ...common, nonce: 'A'.repeat(22) });
  }),
  'a truncated pull-response that nobody asked for': against('harmless', (world) => {
    const answer = { type: 'pull-response', topic: TOPIC, records: [], done: true } as const;
    world.inject('mallory', 'ben', { ...answer, truncated: true, nonce: 'A'.repeat(22) });
  }),
  'records that are no entries: null, 7, "ann#1", [], {}': against('valid', (world) => {
    const records = [null, 7, 'ann#1', [], {}, { id: 'ann#1' }];
    world.inject('mallory', 'ben', { type: 'announce', topic: TOPIC, records, ids: [] });
  }),
  'a response that reports three invented ids as missing': against('harmless', (world) => {
    world.play('lose ann ben');
    world.play('write ann');
    world.play('write ann');
    const missing = [1, 2, 3].map((index) => inventedId(`${index}`));
    world.inject('mallory', 'ben', { type: 'response', topic: TOPIC, records: [], missing });
  }),
};

/**
 * Attacks with an entry that waits for an ancestor which can never enter the log. mallory is ben's only peer here, and
 * stays connected. She sends that ancestor as often as ben asks for it.
 */
const HOPELESS = {
  'an entry whose parent is by an author who may not publish here': against('orphans', (world) => {
    const refused = world.note('outlaw', { sequence: 1, previous: null }, true);
    const draft = { sequence: 1, previous: null, parents: [refused.id] };
    announce(world, world.note('mallory', draft, true));
  }),
  'an entry whose parent belongs to another topic': against('orphans', (world) => {
    const topic = 'ledger:euros';
    const refused = world.note('mallory', { sequence: 1, previous: null, topic }, true);
    announce(world, world.note('mallory', { sequence: 2, previous: refused.id }, true));
  }),
  'an entry after one that skips a number': against('orphans', (world) => {
    const first = world.note('mallory', { sequence: 1, previous: null });
    announce(world, first);
    const unfit = world.note('mallory', { sequence: 3, previous: first.id }, true);
    announce(world, world.note('mallory', { sequence: 4, previous: unfit.id }, true));
  }),
  'two entries in a chain that depend on an author who may not publish here': against(
    'orphans',
    (world) => {
      const refused = world.note('outlaw', { sequence: 1, previous: null }, true);
      const draft = { sequence: 1, previous: null, parents: [refused.id] };
      const first = world.note('mallory', draft, true);
      announce(world, world.note('mallory', { sequence: 2, previous: first.id }, true));
    },
  ),
};

const STORIES = { ...LIES, ...HOPELESS };
type Lie = keyof typeof STORIES;

/** Returns the nodes that run the code under test. */
const namesFor = (lie: Lie): readonly Name[] => (lie in HOPELESS ? ['ben'] : ['ann', 'ben']);

/** mallory answers every request by id with the entries that she has, and every pull with none. */
const answering =
  (noted: ReadonlyMap<RecordId, SignedRecord>, lie: Lie): Answer =>
  (message) => {
    if (message.type === 'pull-request') {
      const { nonce } = message;
      const common = { topic: TOPIC, records: [], truncated: lie === MORE, done: true } as const;
      return { type: 'pull-response', ...common, nonce };
    }
    if (message.type !== 'request') return undefined;
    const asked = message.ids.flatMap((id) => noted.get(id) ?? []);
    const altered = { body: { accounts: [], memo: 'altered' } };
    const records = asked.map((each) => asJson(lie === ALTERED ? { ...each, ...altered } : each));
    return records.length === 0
      ? undefined
      : { type: 'response', topic: TOPIC, records, missing: [] };
  };

const announce = (world: World, record: SignedRecord): void =>
  world.inject('mallory', 'ben', announcing(record));

const announcing = (record: SignedRecord): TopicMessage => ({
  type: 'announce',
  topic: TOPIC,
  records: [asJson(record)],
  ids: [],
});

const digest = (world: World, clock: { readonly [author: string]: number }): void =>
  world.inject('mallory', 'ben', {
    type: 'digest',
    topic: TOPIC,
    clock,
    count: 16,
    fingerprint: 'f'.repeat(64),
    nonce: 'A'.repeat(22),
  });

const WAITING_MAX = 8;

interface Told {
  readonly lie: Lie;
}

/**
 * Clearer texts for some lies. A lie's key seeds its run, so with another key a replay token would give another run.
 */
const REWORDED: { readonly [lie in Lie]?: string } = {
  'a genuine entry beside the record null': 'null and a genuine entry in one message',
  'records that are no entries: null, 7, "ann#1", [], {}':
    'values that are no entries: null, 7, "ann#1", [], {}',
};

const inputText = ({ lie }: Told): string =>
  lie in HOPELESS
    ? `mallory sends ben ${lie}. If ben asks for the entry that is missing, she sends it`
    : `mallory sends ben ${REWORDED[lie] ?? lie}. Afterwards ann and ben write, time passes, and mallory leaves`;

const judge = ({ lie }: Told, run: WorldRun): Finding | undefined => {
  const demands = { everywhere: true, waitingMax: WAITING_MAX, waives: isNotFor('07.11') };
  const finding = judgeRun({ names: namesFor(lie), steps: [] }, run, demands);
  if (!finding) return undefined;
  return placedBy(places)({ ...finding, input: inputText({ lie }) });
};

export const liarChecks: readonly Check[] = [
  withScenes(
    check({
      id: '07.11',
      after: ['07.5', '07.6', '07.7', '07.8', '07.9'],
      law: 'A lie is at most a reason to ask: nothing forged enters, refusals are noted',
      points: 8,
      place: inGossip('addReady'),
      // A folder from the kit's first release skips `HOPELESS`, because that release's solution kept asking for entries
      // that it had refused.
      inputs: ({ isEarlier = false }) =>
        (Object.keys(isEarlier ? LIES : STORIES) as Lie[]).map((lie) => ({ lie })),
      observe(parts, { lie }: Told, others): WorldRun {
        const layers = { ...others, ...adapter(parts) };
        const world = createWorld({
          names: namesFor(lie),
          seed: lie,
          settings: { waitingMax: WAITING_MAX },
          layersOf: () => layers,
        });
        const noted = new Map<RecordId, SignedRecord>();
        world.visit('mallory', 'ben', answering(noted, lie));
        STORIES[lie].tell({
          ...world,
          note(...draft) {
            const record = world.note(...draft);
            noted.set(record.id, record);
            return record;
          },
        });
        if (lie in HOPELESS) {
          // This is long enough for code that asks a few times before it gives up.
          if (world.play('wait 600')) world.play('wait 100');
          return world.run();
        }
        for (const step of ['write ann', 'write ben', 'part ann ben', 'meet ann ben', 'wait 200']) {
          if (!world.play(step)) return world.run();
        }
        // mallory leaves, because a node chooses whom it asks again, and may ask only her as long as she is connected.
        world.leave('mallory', 'ben');
        world.play('wait 100');
        return world.run();
      },
      judge,
      rules: Object.entries(RULES).map(([key, name]) => ({
        name,
        isTriedBy: ({ lie }: Told) => STORIES[lie].rule === key,
        judge(told: Told, run: WorldRun) {
          const finding = judge(told, run);
          // This diagnosis counts only against the rule `orphans`. At the end of a run it is looked for last, so the
          // other rules were kept. It can also arise in the middle of a run, and later events are then not judged.
          return key !== 'orphans' && finding?.diagnosis === 'waits-for-ever' ? undefined : finding;
        },
      })),
      inputText,
      describe: (_, run) => linesWithDrops(run),
      proves: (tried) =>
        `${tried} lies: forged entries, broken chains, invented parents, false digests`,
    }),
    byzantineScenes,
  ),
];

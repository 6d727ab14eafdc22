/**
 * A Byzantine member for the gates, the integration tests at the end of each phase. It has a valid key, but runs a
 * program of its own that breaks the rules. The scenarios call it dan. It reaches every node, even one that is cut off
 * from ann and ben.
 */
import type { TopicMessage } from '#contracts/messages.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createLiar } from '#reference/sim/adversary/liar.ts';
import { TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';

/** Amounts are in minor units. */
export interface ByzantineMember {
  /** dan signs that he owes `to` this amount, whatever his limit is, and sends it to all nodes. */
  overdraw(to: NodePlace, amount: number): void;
  /** dan writes the next entry of `author` and signs it with his own key. He sends it to all nodes. */
  forge(author: NodePlace, amount: number): void;
  /** dan sends `to` the last entry of `author` with another amount in it. */
  change(author: NodePlace, to: NodePlace, amount: number): void;
  /** dan signs a chain of entries for each side, and sends it to the nodes of this side only. */
  fork(
    sides: readonly (readonly NodePlace[])[],
    entry: { to: NodePlace; amount: number },
    count: number,
  ): void;
  /**
   * dan signs an entry to `first`, and after it a chain of `count` entries for each side, to another member. A side
   * gets the first entry and its own chain.
   */
  split(
    first: NodePlace,
    sides: readonly { readonly members: readonly NodePlace[]; readonly to: NodePlace }[],
    amount: number,
    count: number,
  ): void;
  /** dan sends `to` his last message again and again, `perSecond` times a second. */
  flood(to: NodePlace, perSecond: number, seconds: number): void;
}

const PERIOD_MS = 50;
/** The pause between dan's two connections to a node. */
const PAUSE_MS = 300;

type Entry = SignedRecord<'icn/entry/1'>;

const announce = (records: readonly SignedRecord[]): TopicMessage => ({
  type: 'announce',
  topic: TOPIC,
  records: records.map(asJson),
  ids: [],
});

/** The last entry of an author, from its own node. */
const lastOf = ({ did, exported }: NodePlace): Entry =>
  [...exported(TOPIC)]
    .map((line) => JSON.parse(line) as Entry)
    .findLast(({ author }) => author === did)!;

/** The same accounts with another amount. */
const bodyWith = ({ body }: Entry, amount: number): Entry['body'] => ({
  ...body,
  accounts: body.accounts.map((line) => ({
    account: line.account,
    ...(line.debit === undefined ? { credit: String(amount) } : { debit: String(amount) }),
  })),
});

export const createByzantineMember = (
  cluster: Cluster,
  place: NodePlace,
  nodes: readonly NodePlace[],
): ByzantineMember => {
  const network = cluster.cooperative.id;
  const records = referenceLayers.records({ content: referenceLayers.content(), network });
  const settings = readSettings({}).session;
  const liar = createLiar({ cluster, place, layers: referenceLayers, settings });
  let said = announce([]);

  /**
   * Announces records to these nodes, and connects twice for that. In the handshake, the learner's code of lab 06
   * (signed record) may sign a different text than dan does. The first connection then fails, and the second one works.
   */
  const tell = (to: readonly NodePlace[], signed: readonly SignedRecord[]): void => {
    const message = announce(signed);
    said = message;
    for (const node of to) {
      liar.tell(node, []);
      cluster.scheduler.after(PAUSE_MS, () => liar.tell(node, [message]));
    }
  };

  return {
    overdraw: (to, amount) => tell(nodes, [liar.sign({ after: undefined, to: to.did, amount })]),
    forge(author, amount) {
      const last = lastOf(author);
      const { id, signature: _, ...draft } = last;
      const body = bodyWith(last, amount);
      const next = { ...draft, sequence: draft.sequence + 1, previous: id, body };
      tell(nodes, [records.sign(next, place.signer)]);
    },
    change(author, to, amount) {
      const last = lastOf(author);
      tell([to], [{ ...last, body: bodyWith(last, amount) }]);
    },
    fork(sides, { to, amount }, count) {
      for (const [side, members] of sides.entries()) {
        const chain: SignedRecord[] = [];
        while (chain.length < count) {
          const memo = `side ${side + 1}`;
          chain.push(liar.sign({ after: chain.at(-1), to: to.did, amount, memo }));
        }
        tell(members, chain);
      }
    },
    split(first, sides, amount, count) {
      const common = liar.sign({ after: undefined, to: first.did, amount });
      for (const { members, to } of sides) {
        const chain: SignedRecord[] = [common];
        while (chain.length <= count) {
          chain.push(liar.sign({ after: chain.at(-1), to: to.did, amount }));
        }
        tell(members, chain);
      }
    },
    flood(to, perSecond, seconds) {
      liar.talk(to, (say) => {
        const end = liar.every(PERIOD_MS, () => {
          for (let count = 0; count < (perSecond * PERIOD_MS) / 1_000; count++) say(said);
        });
        cluster.scheduler.after(seconds * 1_000, end);
      });
    },
  };
};

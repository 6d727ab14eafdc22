/** One node pulls from another, as the specification says: over frames, with a waiting room, and at the end by id. */
import type { Message } from '#contracts/messages.ts';
import { create as createFrames } from '#reference/layers/frames/frames.ts';
import { saltOf, textOf } from './histories.ts';
import type { Entry, Question } from './node.ts';
import { content, TOPIC, type CreateSide } from './sides.ts';

const frames = createFrames({ content });

/** The message as the reference reads it from its frame: it refuses everything that the tables do not have. */
const overTheLink = <Fields extends object>(type: Message['type'], fields: Fields): Fields => {
  const nonce = type === 'request' || type === 'response' ? {} : { nonce: textOf('nonce', 16) };
  const message = { type, topic: TOPIC, ...fields, ...nonce };
  const [read] = frames.decoder().push(frames.encode(message as unknown as Message));
  if (!read?.ok) throw new Error(read?.reason);
  return read.value as unknown as Fields;
};

export const BUDGET = 20_000;
const ROUNDS_MAX = 100;
export interface Party {
  readonly create: CreateSide;
  readonly entries: readonly Entry[];
}

/** What one side has. A record that names a missing one waits for it. */
const storeOf = (entries: readonly Entry[]) => {
  const held = new Map(entries.map((entry) => [entry.id, entry]));
  const waiting = new Map<string, Entry>();
  const lackedBy = ({ previous, parents }: Entry): string[] =>
    [previous, ...parents].filter((id) => id !== null && !held.has(id)) as string[];
  return {
    entries: () => [...held.values()],
    /** Gives how many could be stored. */
    take(records: readonly Entry[]): number {
      const before = held.size;
      for (const record of records) if (!held.has(record.id)) waiting.set(record.id, record);
      let free: Entry[];
      do {
        free = [...waiting.values()].filter((entry) => lackedBy(entry).length === 0);
        for (const entry of free) {
          held.set(entry.id, entry);
          waiting.delete(entry.id);
        }
      } while (free.length > 0);
      return held.size - before;
    },
    missing: () =>
      [...new Set([...waiting.values()].flatMap(lackedBy))].filter((id) => !waiting.has(id)),
  };
};

/** One side pulls until it has nothing to ask. Gives everything that it has then, and all its questions. */
export const pull = ({ create, entries }: Party, from: Party, name: string, inARow = 1) => {
  const holder = from.create(from.entries);
  const store = storeOf(entries);
  const asker = () => create(store.entries());
  const digest = overTheLink('digest', holder.digest());
  const questions: Question[] = [];
  const salt = () => saltOf(`${name} ${questions.length}`);
  let question = asker().ask(digest, salt(), inARow);
  while (question && questions.length < ROUNDS_MAX) {
    questions.push(question);
    const asked = overTheLink('pull-request', { ...question, maxBytes: BUDGET });
    const answer = overTheLink('pull-response', { ...holder.answer(asked, BUDGET), done: true });
    const taken = store.take(answer.records);
    if (question.ranges.length === 0) question = asker().goOn(question, answer, salt());
    else if (taken === 0) question = asker().search(digest, salt());
    else question = asker().ask(digest, salt(), inARow);
  }
  let requests = 0;
  for (let ids = store.missing(); ids.length > 0 && requests < ROUNDS_MAX; ids = store.missing()) {
    requests += 1;
    const { ids: asked } = overTheLink('request', { ids });
    store.take(overTheLink('response', holder.send(asked, BUDGET)).records);
  }
  return { entries: store.entries(), questions, requests };
};

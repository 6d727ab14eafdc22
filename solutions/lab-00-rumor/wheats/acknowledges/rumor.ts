/** Repeats a rumor only to those who have not acknowledged it, so the network falls silent. */
import type { Rumor, RumorNode } from '#given/lab-00-rumor';

export const node: RumorNode<Rumor & { isAck?: boolean }> = (host) => {
  let rumor: Rumor = { text: 'nothing', version: 0 };
  const missing = new Set<string>();

  const tell = (): void => {
    for (const other of missing) host.send(other, rumor);
    if (missing.size > 0) host.setTimer('again', 500);
  };

  const learn = (news: Rumor): void => {
    rumor = news;
    for (const name of host.nodes()) if (name !== host.self) missing.add(name);
    tell();
  };

  return {
    request: ({ text }) => learn({ text, version: rumor.version + 1 }),
    receive(from, { text, version, isAck }) {
      if (version > rumor.version) learn({ text, version });
      if (version === rumor.version) missing.delete(from);
      if (!isAck) host.send(from, { ...rumor, isAck: true });
    },
    elapsed: tell,
    view: () => rumor.text,
  };
};

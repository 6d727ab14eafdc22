/**
 * The reference solution of lab 00 (rumor): each node that knows a rumor sends it to the others again and again, and
 * replaces it only with a newer one.
 */
import type { RumorNode } from './given.ts';

export const node: RumorNode = (host) => {
  let rumor = { text: 'nothing', version: 0 };
  const others = host.nodes().filter((name) => name !== host.self);

  const tell = (): void => {
    for (const other of others) host.send(other, rumor);
    host.setTimer('again', 1000);
  };

  return {
    // The user starts a rumor, or corrects it.
    request({ text }) {
      rumor = { text, version: rumor.version + 1 };
      tell();
    },
    // Another node's message has arrived.
    receive(_from, heard) {
      if (heard.version <= rumor.version) return;
      rumor = heard;
      host.setTimer('again', 1000);
    },
    // A timer has run out.
    elapsed() {
      tell();
    },
    view: () => rumor.text,
  };
};

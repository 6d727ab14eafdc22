/** ann, ben and cleo each run this code. */
import type { RumorNode } from '#given/lab-00-rumor';

export const node: RumorNode = (host) => {
  let rumor = { text: 'nothing', version: 0 };
  const others = host.nodes().filter((name) => name !== host.self);

  const tell = (): void => {
    for (const other of others) host.send(other, rumor);
  };

  return {
    // The user starts a rumor, or corrects it.
    request({ text }) {
      rumor = { text, version: rumor.version + 1 };
      tell();
    },
    // Another node's message has arrived.
    receive(_from, heard) {
      rumor = heard;
    },
    // A timer has run out.
    elapsed() {
      tell();
    },
    view: () => rumor.text,
  };
};

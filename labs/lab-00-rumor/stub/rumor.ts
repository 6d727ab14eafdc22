/** ann, ben and cleo each run this code. All three should know the latest rumor. */
import type { RumorNode } from '#given/lab-00-rumor';

export const node: RumorNode = (host) => {
  let rumor = { text: 'nothing', version: 0 };
  const others = host.nodes().filter((name) => name !== host.self);

  const tell = (): void => {
    for (const other of others) host.send(other, rumor);
  };

  return {
    // The user of this node starts a rumor, or corrects it.
    request({ text }) {
      rumor = { text, version: rumor.version + 1 };
      tell();
    },
    // A message has arrived.
    receive(_from, heard) {
      rumor = heard;
    },
    // A timer has run out. host.setTimer('again', 1000) sets one.
    elapsed() {
      tell();
    },
    view: () => rumor.text,
  };
};

/** Sends only from a timer, which runs from the start, even while the node knows no rumor. */
import type { RumorNode } from '#given/lab-00-rumor';

export const node: RumorNode = (host) => {
  let rumor = { text: 'nothing', version: 0 };
  const others = host.nodes().filter((name) => name !== host.self);
  host.setTimer('again', 2000);

  return {
    request({ text }) {
      rumor = { text, version: rumor.version + 1 };
    },
    receive(_from, heard) {
      if (heard.version > rumor.version) rumor = heard;
    },
    elapsed() {
      for (const other of others) host.send(other, rumor);
      host.setTimer('again', 2000);
    },
    view: () => rumor.text,
  };
};

/** Pulls: each node asks the others for news once a second, and sends its rumor only as an answer. */
import type { Rumor, RumorNode } from '#given/lab-00-rumor';

export const node: RumorNode<Rumor | 'any news?'> = (host) => {
  let rumor: Rumor = { text: 'nothing', version: 0 };
  const others = host.nodes().filter((name) => name !== host.self);

  const pull = (): void => {
    for (const other of others) host.send(other, 'any news?');
    host.setTimer('again', 1000);
  };
  pull();

  return {
    request({ text }) {
      rumor = { text, version: rumor.version + 1 };
    },
    receive(from, heard) {
      if (heard === 'any news?') host.send(from, rumor);
      else if (heard.version > rumor.version) rumor = heard;
    },
    elapsed: pull,
    view: () => rumor.text,
  };
};

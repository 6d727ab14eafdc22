/** Follows the third hints word for word. */
import type { Explain, Trace } from '#given/lab-11-discovery';

// For each peer, take the last packet with the address at which it was announced. Add its TTL to the second at which
// it arrived. A goodbye has the TTL 0.
export const trace: Trace = (packets) =>
  Object.fromEntries(
    packets
      .filter(({ ttlSeconds }) => ttlSeconds > 0)
      .map(({ did, address }) => {
        const last = packets.findLast(
          (packet) => packet.did === did && packet.address === address,
        )!;
        return [did, last.second + last.ttlSeconds];
      }),
  );

// Write down the seconds below 200 at which ann announces herself. Send yours in the same seconds, because ann is
// first in each.
export const explain: Explain = ({ firstSecond, everySeconds }) => {
  const seconds: number[] = [];
  for (let second = firstSecond; second < 200; second += everySeconds) seconds.push(second);
  return seconds;
};

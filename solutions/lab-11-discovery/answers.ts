/** Answers: two questions about announcements, computed. By hand they are a few additions. */
import type { Explain, Trace } from '#given/lab-11-discovery';

/** The last packet with the address of a peer says when it leaves. */
export const trace: Trace = (packets) => {
  const leaves: { [name: string]: number } = {};
  const addresses: { [name: string]: string } = {};
  for (const { second, did, address, ttlSeconds } of packets) {
    addresses[did] ??= address;
    if (addresses[did] === address) leaves[did] = second + ttlSeconds;
  }
  return leaves;
};

/** A spoofed announcement one second after each true one, in the 200 s that count. */
export const explain: Explain = ({ firstSecond, everySeconds }) =>
  [0, 1, 2, 3, 4]
    .map((count) => firstSecond + count * everySeconds + 1)
    .filter((second) => second < 200);

import type { Explain, Trace } from '#given/lab-16-register';

// For each operation, find the largest timestamp in its quorum. After a read, give that version to every replica of the
// quorum.
export const trace: Trace = ({ versions, quorums }) => {
  const held = new Map(Object.entries(versions));
  const [first, write, second] = quorums.map((quorum, place) => {
    const [newest] = quorum
      .map((name) => held.get(name)!)
      .sort((a, b) => b.count - a.count || b.writer.localeCompare(a.writer));
    if (place === 0) for (const name of quorum) held.set(name, newest!);
    return newest!;
  });
  return { first: first!.value, count: write!.count + 1, second: second!.value };
};

// Let the holder get the write. Then copy its reply, or trip a second replica before it gets the write, and restart it.
// The reader asks the two replicas without the value.
export const explain: Explain = (_, { reader, holder }) => {
  const others = ['s3', 's2', 's1'].filter((name) => name !== holder);
  const read = [`ask ${reader} read`, `exchange ${reader} ${others.join(' ')}`];
  const second = others[0]!;
  return {
    'counts-replies': [`pass ann ${holder}`, `twice ${holder} ann`, ...read],
    'acknowledges-first': [
      `trip ${second} 1`,
      `exchange ann ${second} ${holder}`,
      `restart ${second}`,
      ...read,
    ],
  };
};

/**
 * The fewest messages: a client asks a bare majority, and the others only after a timeout. A read repairs only the
 * replicas that are behind. A writer stores its last count, so it needs no new name after a crash.
 */
import type { Client, Replica } from '#given/lab-16-register';

type Stamped = [count: number, writer: string, value: number];
type Message = [id: number, stamped: Stamped | null];

const order = (a: Stamped, b: Stamped): number => a[0] - b[0] || a[1].localeCompare(b[1]);

export const replica: Replica<Message, Stamped> = (host) => {
  let mine: Stamped = host.stored ?? [0, '', 0];
  return {
    receive(from, [id, stamped]) {
      if (stamped && order(mine, stamped) < 0) host.store((mine = stamped));
      host.send(from, [id, mine]);
    },
  };
};

export const client: Client<Message, { id: number; count: number }> = (host) => {
  const replicas = host.nodes('replica');
  const majority = Math.floor(replicas.length / 2) + 1;
  const disk = host.stored ?? { id: 0, count: 0 };
  let replies = new Map<string, Stamped>();
  let open: { message: Message; next: () => void } | undefined;

  const ask = (count: number): void => {
    if (!open) return;
    const others = replicas.filter((name) => !replies.has(name));
    for (const to of others.slice(0, count)) host.send(to, open.message);
    host.setTimer('all', 2_000);
  };

  const round = (stamped: Stamped | null, known: typeof replies, next: () => void): void => {
    replies = known;
    if (replies.size >= majority) return next();
    disk.id++;
    host.store(disk);
    open = { message: [disk.id, stamped], next };
    ask(majority - replies.size);
  };

  return {
    request: (operation, answer) =>
      round(null, new Map(), () => {
        const newest = [...replies.values()].sort(order).at(-1)!;
        if (operation.kind === 'read') {
          const current = [...replies].filter(([, stamped]) => order(stamped, newest) === 0);
          return round(newest, new Map(current), () => answer(newest[2]));
        }
        disk.count = Math.max(disk.count, newest[0]) + 1;
        round([disk.count, host.self, operation.value], new Map(), () => answer('ok'));
      }),
    elapsed: () => ask(Infinity),
    receive(from, [id, stamped]) {
      if (id !== open?.message[0] || replies.set(from, stamped!).size < majority) return;
      const { next } = open;
      open = undefined;
      next();
    },
  };
};

/** A set written from the third hints alone. It sends only from its timer, and does not store what it receives. */
import type { SetReplica } from '#given/lab-18-crdts';

type State = { items: Record<string, string>; tombstones: string[] };

// Give each add a tag, and keep the item of each tag. A remove puts all tags of its item into a list of tombstones. A
// merge takes the union of the tags, and that of the tombstones. A read skips each tag with a tombstone.
//
// Make a tag from the name of the replica and a count of its adds. Make a new one at every add, also if the item is in
// the set. Use no clock.
//
// In both files, begin with what is stored, and set a timer that sends the state, or all that is not acknowledged,
// and then sets itself again. Store an update before you answer, send or acknowledge it. The count of your tags belongs
// on the disk too.
export const replica: SetReplica<State, State & { count: number }> = (host) => {
  let { items, tombstones, count } = host.stored ?? { items: {}, tombstones: [], count: 0 };
  host.setTimer('send', 2_500);
  return {
    request(operation, answer) {
      const tags = Object.keys(items);
      if (operation.kind === 'read')
        return answer(tags.filter((tag) => !tombstones.includes(tag)).map((tag) => items[tag]!));
      if (operation.kind === 'add') items[host.self + ++count] = operation.item;
      else tombstones.push(...tags.filter((tag) => items[tag] === operation.item));
      host.store({ items, tombstones, count });
      answer('ok');
    },
    receive(_, theirs) {
      items = { ...items, ...theirs.items };
      tombstones = [...new Set([...tombstones, ...theirs.tombstones])];
    },
    elapsed() {
      for (const to of host.nodes()) if (to !== host.self) host.send(to, { items, tombstones });
      host.setTimer('send', 2_500);
    },
  };
};

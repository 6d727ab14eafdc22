/** The network in the search of `explore`: decides which messages can arrive now, holds some back, and cuts links. */
import { pickFrom, type Chance } from '../chance.ts';
import type { Message } from '../events.ts';
import type { World } from '../world.ts';
import type { Tactics } from './tactics.ts';

export class Network {
  private readonly world: World;
  private readonly tactics: Tactics;
  private readonly chance: Chance;
  /** Whether a link is cut, by the number of the link. */
  private isCut: readonly boolean[] = [];

  constructor(world: World, tactics: Tactics, chance: Chance) {
    [this.world, this.tactics, this.chance] = [world, tactics, chance];
  }

  /** The messages that can arrive, oldest first. A lossy partition loses its messages now. */
  ready(): Message[] {
    const { world, isCut } = this;
    const { waiting } = world.nodes;
    if (this.tactics.isLossy)
      for (const message of waiting.filter(({ link }) => isCut[link])) world.move('lose', message);
    const firsts = world.allows('reorder') ? waiting : firstOfEachLink(waiting);
    return firsts.filter(({ isHeld, link }) => !isHeld && !isCut[link]);
  }

  held(): Message[] {
    return this.world.nodes.waiting.filter(({ isHeld }) => isHeld);
  }

  /** At random, holds back messages that a node has just sent, or interrupts its broadcast. */
  aimAt(sent: readonly Message[]): void {
    const { chance, tactics } = this;
    for (const message of sent) message.isHeld = chance() < tactics.holdShare;
    if (sent.length > 1 && chance() < tactics.cutShare) this.cutBroadcast(sent);
  }

  /**
   * May hold back the messages that a node sent before the event `before`, because it has ended a phase without them.
   */
  holdStragglers(node: string, before: number): void {
    for (const message of this.world.nodes.waiting)
      if (message.from === node && message.sentAt < before)
        message.isHeld ||= this.chance() < this.tactics.newestShare;
  }

  /** Heals the network, cuts one node off, splits it in two, or cuts links in one direction. */
  partition(): void {
    const { chance } = this;
    const { names } = this.world.nodes;
    const kind = chance();
    if (kind < 0.2) this.split([]);
    else if (kind < 0.45) this.split([pickFrom(chance, names)]);
    else if (kind < 0.7) this.split(names.filter(() => chance() < 0.5));
    else this.cut((from, to) => from !== to && chance() < 0.25);
  }

  /** Only one of the messages gets through, or their sender is cut off, alone or with one receiver. */
  private cutBroadcast(sent: readonly Message[]): void {
    const lucky = pickFrom(this.chance, sent);
    const kind = this.chance();
    if (kind < 0.5) for (const message of sent) message.isHeld = message !== lucky;
    else this.split(kind < 0.75 ? [lucky.from] : [lucky.from, lucky.to]);
  }

  private split(side: readonly string[]): void {
    this.cut((from, to) => side.includes(from) !== side.includes(to));
  }

  /** Links are numbered by their sender first. */
  private cut(isBetween: (from: string, to: string) => boolean): void {
    const { names } = this.world.nodes;
    const isCut = [];
    for (const from of names) for (const to of names) isCut.push(isBetween(from, to));
    this.isCut = isCut;
  }
}

const firstOfEachLink = (waiting: readonly Message[]): Message[] => {
  const links = new Set<number>();
  return waiting.filter(({ link }) => links.size < links.add(link).size);
};

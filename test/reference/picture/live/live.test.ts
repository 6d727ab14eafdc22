/** The pure parts of the live page: sides, headlines, links and what travels on them. */
import { describe, expect, it } from 'vitest';
import type { Link, Overview } from '#reference/picture/live/scene.ts';
import { headlineOf, namesOf, sidesOf } from '#reference/picture/live/sides.ts';
import { placesOf, travelsOf, wiresOf } from '#reference/picture/live/wires.ts';

const link = (name: string, state: Link['state'] = 'open', sent = 0, received = 0): Link => ({
  name,
  state,
  sent: { count: sent, ...(sent > 0 && { last: `out#${sent}` }) },
  received: { count: received, ...(received > 0 && { last: `in#${received}` }) },
});

const node = (name: string, links: readonly Link[], fingerprint = 'same') =>
  ({
    name,
    network: 'coop',
    fingerprint,
    links: { items: links, count: links.length },
  }) as Overview;

describe('sides', () => {
  it('joins nodes that reach each other through a third one', () => {
    const nodes = [
      node('ann', [link('ben', 'cut'), link('cleo')]),
      node('ben', [link('ann', 'lost'), link('cleo')]),
      node('cleo', [link('ann'), link('ben')]),
    ];
    expect(sidesOf(nodes).map(namesOf)).toEqual([['ann', 'ben', 'cleo']]);
    expect(headlineOf(nodes).title).toBe('All 3 nodes agree');
  });

  it('parts two nodes as soon as one of them has cut the link', () => {
    const nodes = [node('ann', [link('ben')]), node('ben', [link('ann', 'cut')])];
    expect(sidesOf(nodes).map(namesOf)).toEqual([['ann'], ['ben']]);
    expect(wiresOf(nodes)).toEqual([{ ends: ['ann', 'ben'], state: 'cut' }]);
    expect(wiresOf(nodes.toReversed())).toEqual(wiresOf(nodes));
  });

  it('does not call linked nodes agreed while their entries differ', () => {
    const nodes = [node('ann', [link('ben')]), node('ben', [link('ann')], 'other')];
    expect(headlineOf(nodes).title).toBe('Entries are on their way');
  });

  it('does not call nodes agreed if the layers of a learner derive another balance', () => {
    const showing = (name: string, peer: string, balance: string): Overview => ({
      ...node(name, [link(peer)]),
      people: { items: [{ name: 'cleo', did: 'c', balance, limit: '9' }], count: 1 },
    });
    const ann = { ...showing('ann', 'ben', '+1'), layers: { yours: ['ledger'], reference: [] } };
    expect(headlineOf([ann, showing('ben', 'ann', '+1')]).title).toBe('Both nodes agree');
    expect(headlineOf([ann, showing('ben', 'ann', '+2')])).toMatchObject({
      tone: 'parted',
      text: 'For the account of cleo, ann shows +1 and ben shows +2.',
    });
  });

  it('counts only the open links of one node', () => {
    const textOf = (links: readonly Link[]) => headlineOf([node('ann', links)]).text;
    expect(textOf([link('ben', 'lost')])).toBe('The node of ann has no open link.');
    expect(textOf(['b', 'c', 'd', 'e', 'f'].map((name) => link(name)))).toMatch(/ 5 other nodes/);
  });
});

describe('travels', () => {
  const ann = (sent: number, received: number) =>
    node('ann', [link('ben', 'open', sent, received)]);

  it('are what a link has carried since the last scene', () => {
    expect(travelsOf([ann(2, 5)], [ann(2, 5)])).toEqual([]);
    expect(travelsOf([ann(2, 5)], [ann(3, 9)])).toEqual([
      { from: 'ann', to: 'ben', last: 'out#3', count: 1 },
      { from: 'ben', to: 'ann', last: 'in#9', count: 4 },
    ]);
  });

  it('begin at zero on a link that has opened again', () => {
    expect(travelsOf([ann(7, 0)], [ann(2, 0)])).toMatchObject([{ count: 2 }]);
  });

  it('show a record once if both ends report it', () => {
    const both = (count: number) => [ann(count, 0), node('ben', [link('ann', 'open', 0, count)])];
    expect(travelsOf(both(0), both(1))).toEqual([
      { from: 'ann', to: 'ben', last: 'out#1', count: 1 },
    ]);
  });
});

it.each([2, 3, 4, 5, 6, 7])('%i places have their first half on the left', (count) => {
  const xs = placesOf(count).map(({ x }) => x);
  const half = Math.ceil(count / 2);
  expect(Math.max(...xs.slice(0, half))).toBeLessThan(Math.min(...xs.slice(half)));
  expect([Math.min(...xs), Math.max(...xs)]).toEqual([0, 100]);
});

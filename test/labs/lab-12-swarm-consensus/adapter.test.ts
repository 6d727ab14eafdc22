/** The stewards of a node decide by a learner's quorum, and all else in the layer is the reference's. */
import { expect, it } from 'vitest';
import { adapter } from '#labs/lab-12-swarm-consensus/adapter.ts';
import { faultOfOffice } from '#reference/layers/council/decisions.ts';
import { create as createReference } from '#reference/layers/swarm/swarm.ts';
import * as quorum from '#solutions/lab-12-swarm-consensus/quorum.ts';
import * as honestAlone from '#solutions/lab-12-swarm-consensus/wheats/honest-alone/quorum.ts';

const swarmWith = (own: Partial<typeof quorum>) =>
  adapter({ quorum: { ...quorum, ...own } }).swarm!();
const stewards = ['ann', 'ben', 'cleo', 'dan', 'eve'];
const faultWith = (own: Partial<typeof quorum>, votes: number) =>
  faultOfOffice(stewards, votes, (members) => swarmWith(own).quorum(members).votesMin);

it('gives the quorum of the reference, if the function is right', () => {
  const reference = createReference();
  for (let members = 1; members <= 64; members++) {
    expect(swarmWith({}).quorum(members)).toEqual(reference.quorum(members));
  }
  expect(swarmWith(honestAlone).quorum(6)).toEqual({ ...reference.quorum(6), votesMin: 5 });
});

it('decides whether three of five stewards may settle payments', () => {
  expect(faultWith({}, 4)).toBeUndefined();
  expect(faultWith({}, 3)).toMatch(/not safe/);
  expect(faultWith({ votesMin: (members) => Math.floor(members / 2) + 1 }, 3)).toBeUndefined();
});

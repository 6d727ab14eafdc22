/** What a request for the backup's last record shows about its sender. */
import { expect, it } from 'vitest';
import { createWitnesses } from '#reference/node/authoring/witnesses.ts';
import { createVillage, HOURS } from '#test/support/village.ts';

it.each([
  ['is a probe after a digest that has the record', true],
  ['shows a lack without such a digest', false],
])('a request %s', (_, hasDigest) => {
  const village = createVillage({ names: ['otto', 'ines'] });
  const [otto, ines] = village.members;
  const { id } = otto.publish();
  village.connectAll();
  village.advance(120_000);
  const digest = village.said.findLast(
    ({ from, message }) => from === ines.did && message.type === 'digest',
  )!.message;
  expect(digest).toMatchObject({ clock: { [otto.did]: 1 } });

  const witnesses = createWitnesses({
    self: otto.did,
    host: { store: new Map() },
    gossips: new Map([[HOURS, otto.gossip]]),
    store: { ownEnd: () => undefined },
    write: () => Promise.resolve(),
    members: () => new Map([[ines.did, 'ines']]),
    isSteward: () => false,
  });
  if (hasDigest) witnesses.observe(ines.did, digest);
  witnesses.observe(ines.did, { type: 'request', topic: HOURS, ids: [id] });
  expect(witnesses.has(ines.did, HOURS)).toBe(hasDigest);
});

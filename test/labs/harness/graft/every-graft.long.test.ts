/** `npm run lab NN graft`: the solution of each lab runs in real nodes. Labs 01 to 07 are in graft*.system.test.ts. */
import { expect, it } from 'vitest';
import { LABS } from '#labs/catalog.ts';
import { launch, temporary, within } from '#test/support/command.ts';

/** What a story must have shown besides its exit code. */
const SHOWN: { readonly [lab: string]: readonly RegExp[] } = {
  '08': [/asks for ann 2\.\.\d+, ben 2\.\.\d+ .* puts its 363 ids into a Bloom filter/],
  '11': [
    /your node dials dora.* finds ann .* finds ben /,
    /ann was at (\S+), and is back at (?!\1 ).* your table has ann's true address.* are connected again/,
  ],
  '12': [
    /1000 agents, 333 crash: all 667 others decide/,
    /1000 agents, 333 equivocate: all 667 others decide/,
    /1000 agents, 334 crash: nobody decides/,
    /1000 agents, 334 equivocate: split: 333 decide on one state, 333 on another/,
  ],
};

it.each(LABS.filter(({ number }) => number > '07'))('$name', async ({ number, name }) => {
  const words = `reference/start/start.mjs labs/cli.ts ${number} graft of solutions/${name}`;
  const env = { MURMURATION_STATE: temporary() };
  const ran = await within(words, launch(process.execPath, words.split(' '), { env }).ended);
  expect(ran).toEqual({ code: 0, err: '', out: expect.stringContaining('done: ') });
  for (const line of SHOWN[number] ?? []) expect(ran.out.replaceAll(/\s+/g, ' ')).toMatch(line);
});

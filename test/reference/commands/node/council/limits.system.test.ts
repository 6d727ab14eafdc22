/** A number that nobody typed gives no extra credit, and a proposal shows what it does to limits. */
import { writeFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { cleanUp } from '#test/support/command.ts';
import { foundLane } from '#test/support/lane.ts';

afterAll(cleanUp);

it('gives a newcomer the founding limits, moved only as far as a typed number requires', async () => {
  const { must, key, at, mayOwe } = await foundLane();
  await must('ines', 'council propose grant ines,otto,pia baseline 70');
  for (const [name, typed, after] of [
    ['ada', '', '10.00 (cap 20.00)'],
    ['ben', ' baseline 15', '15.00 (cap 20.00)'],
    ['cleo', ' baseline 30', '30.00 (cap 30.00)'],
    ['dan', ' cap 5', '5.00 (cap 5.00)'],
    ['eva', ' cap 500', '10.00 (cap 500.00)'],
  ] as const) {
    const said = await must(
      'ines',
      `council propose member ${await key(name)} name ${name}${typed}`,
    );
    expect(said).toContain(`limit of ${name} in hours: before 0.00 (cap 0.00), after ${after}`);
    expect(await mayOwe(name)).toBe(after.split(' ')[0]);
  }
  writeFileSync(at('new.csv'), `finn,${await key('finn')}\ngus,${await key('gus')}\n`);
  expect(await must('ines', 'council propose members', at('new.csv'))).toContain(
    'limit of finn, gus in hours: before 0.00 (cap 0.00), after 10.00 (cap 20.00)',
  );
});

it('gives a newcomer at most the defaults, and in an added currency what it was added with', async () => {
  const { must, key, mayOwe } = await foundLane('baseline 500 cap 5000');
  await must('ines', 'council propose currency eur');
  await must('ines', 'council propose currency eggs decimals 0 cap 6');
  expect(await must('ines', `council propose member ${await key('ada')} name ada`)).toContain(
    'after 100.00 (cap 1000.00)',
  );
  expect(await must('ines', 'council propose grant ada eggs')).toContain('after 6 (cap 6)');
  expect(await mayOwe('otto', 'eur')).toBe('100.00');
});

it('keeps the present numbers of each member, and makes no grant with an end permanent', async () => {
  const { must } = await foundLane();
  const grant = (words: string) => must('ines', `council propose grant ${words}`);
  await grant('otto baseline 40 cap 50');
  expect(await grant('otto,pia cap 60')).toContain(
    'otto may owe 40.00 hours, at most 60.00; pia may owe 10.00 hours, at most 60.00',
  );
  await grant('pia baseline 300 until 2');
  expect(await grant('pia cap 70')).toContain('pia may owe 10.00 hours, at most 70.00;');
  expect(await grant('pia until 5')).toContain('300.00 hours, at most 300.00, up to record 5');
});

it('warns of a grant that changes nothing, and of no other', async () => {
  const { must } = await foundLane();
  const warns = async (words: string) =>
    /warning: this grant changes nothing for (.*?)\./.exec(
      await must('ines', `council propose grant ${words}`),
    )?.[1];
  expect(await warns('otto baseline 2 cap 2')).toBe('otto');
  expect(await warns('otto')).toBe('otto');
  expect(await warns('otto cap 21')).toBeUndefined();
  expect(await warns('otto,pia cap 21')).toBe('otto');
});

/** The text of a failure of `explore` shows what each store and view changes. */
import { describe, expect, it } from 'vitest';
import { explore } from '#reference/library/sim.ts';
import { diff } from '#reference/sim/protocol/show/diff.ts';
import { changesText } from '#reference/sim/protocol/show/state-text.ts';
import { pair } from './election.ts';

const NEVER = { faults: ['crash', 'lose'], eventually: { never: () => false } };

const textOf = (code, steps, options = {}) =>
  explore(pair(code, NEVER), { replay: `v1 0; ${steps}; calm`, ...options }).text;

/** The phrases of the trace that are about a store or a view. */
const statesIn = (code, steps) =>
  textOf(code, steps)
    .split(/; |\n/)
    .map((phrase) => phrase.trim())
    .filter((phrase) => /\b(stores|now shows|still shows)\b/.test(phrase));

/** A node that takes each request as its new state. */
const keeper =
  (first, { viewOf = (state) => state, stores = (_) => true, loads = true } = {}) =>
  (host) => {
    let state = (loads && host.stored) || first;
    return {
      view: () => viewOf(state),
      request(next, answer) {
        state = next;
        if (stores(next)) host.store(next);
        answer();
      },
    };
  };

const asks = (...states) => states.map((state) => `ask a ${JSON.stringify(state)}`).join('; ');

describe('a change', () => {
  const items = Array.from({ length: 100 }, (_, at) => `item${at}`);
  const long = 'x'.repeat(300);
  it.each([
    [{ a: { b: 1, c: 2 } }, { a: { c: 2, b: 3 } }, 'a.b: 1 -> 3'],
    [{ m: { 'c.1': 1 } }, { m: { 7: null } }, 'm[7]: null (new), m[c.1]: 1 (removed)'],
    [{}, { constructor: 1 }, 'constructor: 1 (new)'],
    [{ log: [1] }, { log: [1, 1] }, 'log[1]: 1 (new)'],
    [{ pair: [1, 2] }, { pair: [2, 1] }, 'pair: [1, 2] -> [2, 1]'],
    [items, [...items.slice(1), 'z'], '[0]: item0 (removed), [99]: z (new)'],
    [items, items.toSpliced(50, 1), '[50]: item50 (removed)'],
    [items, items.with(99, 'z'), '[99]: item99 -> z'],
    [{ s: { type: 'idle' } }, { s: { type: 'busy', id: 1 } }, 's: idle -> busy {id: 1}'],
    [{ s: `${long}a` }, { s: `${long}b` }, 's: "...xxxxxxxxxxa" -> "...xxxxxxxxxxb"'],
    [1, 2, '2'],
    [1, undefined, 'nothing'],
  ])('number %# has only the parts that differ', (before, after, text) => {
    expect(changesText(diff(before, after))).toBe(text);
  });
});

it('compares the first store with the first view, and does not repeat a store as a view', () => {
  const steps = asks({ x: 1, y: 0 }, { x: 1, y: 0 });
  expect(statesIn(keeper({ x: 0, y: 0 }), steps)).toEqual([
    'stores x: 0 -> 1',
    'stores the same again',
  ]);
});

it.each([
  ['some fields', ({ x }) => ({ x }), []],
  ['one field', ({ x }) => x, []],
  ['the disk and more', (disk) => ({ disk, up: true }), []],
  ['another name', ({ x }) => ({ z: x }), ['now shows z: b -> c']],
])('has a whole first store if the view is %s', (_, viewOf, views) => {
  const states = statesIn(
    keeper({ x: 'a', y: 0 }, { viewOf }),
    asks({ x: 'b', y: 0 }, { x: 'c', y: 0 }),
  );
  expect(states[0]).toBe('stores {x: b, y: 0}');
  expect(states.slice(states.indexOf('stores x: b -> c') + 1)).toEqual(views);
});

it('shows memory that is not stored, and what a restart loses', () => {
  const code = keeper({ x: 0 }, { stores: ({ x }) => x === 1 });
  expect(statesIn(code, `${asks({ x: 1 }, { x: 2 })}; stop a; restart a`)).toEqual([
    'stores x: 0 -> 1',
    'now shows, without a store, x: 1 -> 2',
    'now shows x: 2 -> 1',
  ]);
});

it('says if a restart does not load what was stored just before the crash', () => {
  const steps = `trip a 1; ${asks({ x: 1 })}; restart a`;
  expect(statesIn(keeper({ x: 0 }), steps)).toEqual(['stores {x: 1}']);
  expect(statesIn(keeper({ x: 0 }, { loads: false }), steps)).toEqual([
    'stores {x: 1}',
    'still shows x: 0',
  ]);
});

it('names the action that a crash prevents, if there is one', () => {
  const steps = (actions) => `trip a ${actions}; ask a 1`;
  expect(textOf(keeper(0), steps(1))).toContain('stores 1; crashes before it answers\n');
  expect(textOf(keeper(0), steps(2))).toContain('stores 1; answers; crashes\n');
});

it('leaves out the ticks of a clock, but not what else time changes', () => {
  const code = (host) => ({ view: () => ({ nowMs: host.now(), isLate: host.now() > 500 }) });
  expect(
    statesIn(code, 'wait 400; wait 400')
      .join('\n')
      .match(/now shows.*/g),
  ).toEqual(Array(2).fill('now shows isLate: false -> true'));
});

it('has the tick of a clock that breaks an invariant', () => {
  const code = (host) => ({ view: () => host.now() });
  const invariants = { early: ({ views }) => views.b < 500 };
  const { text } = explore(pair(code, { invariants }), { replay: 'v1 0; ask a 1; wait 700' });
  expect(text).toContain('\n> 0.7 s  b now shows 700\n');
});

it('has the states at the start, and marks the turn that fails although other views tick', () => {
  const code = (host, done = false) => {
    if (host.self === 'a') host.setTimer('t', 100);
    return { view: () => ({ done, age: host.now() / 100 }), elapsed: () => void (done = true) };
  };
  const invariants = { early: ({ views }) => !views.a.done };
  const { text } = explore(pair(code, { invariants }), { replay: 'v1 0; wait 100' });
  expect(text).toContain('\nAt the start, a, b show {done: false, age: 0}\n');
  expect(text).toMatch(/\n> +the timer "t" of a runs out/);
});

it('says nothing about a view that is undefined', () => {
  expect(textOf(() => ({ view() {} }), 'wait 1')).not.toContain('show');
});

describe('allEvents', () => {
  const code = (host) => {
    host.setTimer('idle', 50);
    host.setTimer('beat', 100);
    return {
      elapsed(timer) {
        if (timer === 'idle') return;
        host.send('b', 'beat');
        host.setTimer('beat', 100);
      },
    };
  };

  it('leaves out no start, timer or loss', () => {
    const steps = `wait 500; ${[1, 2, 3, 4, 5].map((serial) => `lose a b ${serial}`).join('; ')}`;
    expect(textOf(code, steps)).toMatch(/5 messages to b are lost[^]*allEvents: true/);
    const text = textOf(code, steps, { allEvents: true });
    const counts = [/starts/g, /"idle"/g, /is lost/g, /"beat" of a runs/g, /left out/g].map(
      (pattern) => text.match(pattern)?.length,
    );
    expect(counts).toEqual([2, 2, 5, 105, undefined]);
  });

  it('works in a search, and changes no replay', () => {
    const [brief, whole] = [false, true].map((allEvents) =>
      explore(pair(code, NEVER), { allEvents }),
    );
    expect(whole.replay).toBe(brief.replay);
    expect(whole.text).toContain('a starts');
  });

  it('is true or false', () => {
    expect(() => textOf(code, 'wait 1', { allEvents: 'yes' })).toThrow(
      'allEvents: expected true or false',
    );
  });
});

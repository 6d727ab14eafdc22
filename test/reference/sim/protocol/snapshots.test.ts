/** Disks and views are copied as JSON would copy them, although `explore` copies as little as it can. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { explore } from '#reference/library/sim.ts';
import { frozenValueOf, restored, snapshotOf } from '#reference/sim/protocol/snapshot.ts';
import { pair } from './election.ts';

describe('a snapshot', () => {
  /** Few names and values, so that two values often have equal parts. */
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(0, -0, 1.5, '', 'a', null, false),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.dictionary(
        fc.constantFrom('a', '0', '__proto__'),
        fc.option(tie('value'), { nil: undefined }),
      ),
    ),
  }));

  it('gives the result of JSON, whatever the earlier snapshots were', async () => {
    const property = fc.property(fc.array(value), (values) => {
      let earlier;
      for (const each of values) {
        const text = JSON.stringify(each);
        const snapshot = snapshotOf(each);
        for (const copy of [frozenValueOf(snapshot, earlier), restored(snapshot)]) {
          expect(copy).toStrictEqual(JSON.parse(text));
          expect(JSON.stringify(copy)).toBe(text);
        }
        earlier = snapshot;
      }
    });
    const sameParts = [[], {}, [1], { 0: 1 }, { a: 1 }, { a: 1, b: 1 }, { b: 1, a: 1 }];
    await fc.assert(property, { numRuns: 300, examples: [[sameParts]] });
  });

  it('keeps on the disk what was stored, and not what the node did with it afterwards', () => {
    const code = (host) => {
      const state = host.stored ?? { log: [] };
      if (host.stored) host.emit(state);
      return {
        request(number) {
          state.log.push({ number });
          host.store(state);
          state.log[0].number = 'changed';
        },
      };
    };
    let outputs;
    const always = { look: (run) => void (outputs = run.outputs) };
    explore(pair(code, { faults: ['crash'], always }), {
      replay: 'v1 0; ask a 1; stop a; restart a',
    });
    expect(outputs.map(({ value: state }) => state)).toEqual([{ log: [{ number: 1 }] }]);
  });
});

describe('a view', () => {
  const listing = () => {
    const list = [];
    return { view: () => ({ list }), request: (number) => list.unshift(number) };
  };

  it('is read again when the clock that it reads has moved, without a turn of its node', () => {
    const code = (host) => ({ view: () => host.now() >= 5_000 });
    const { replay } = explore(pair(code, { invariants: { early: ({ views }) => !views.b } }));
    expect(replay).toMatch(/^v1 \d+; wait \d+$/);
  });

  it('is judged again when only a delay has changed the run', () => {
    const code = (host) => ({ request: () => host.send('b', 1) });
    const protocol = pair(code, { invariants: { prompt: ({ faultless }) => faultless } });
    expect(explore(protocol, { replay: 'v1 0; wait 5; ask a 1' })).toBeUndefined();
    expect(explore(protocol, { replay: 'v1 0; ask a 1; wait 5' }).law).toBe('prompt');
  });

  it('is not read again after the turn of another node', () => {
    const reads = { a: 0, b: 0 };
    const code = (host) => ({ view: () => void reads[host.self]++ });
    explore(pair(code, { invariants: { look: ({ views }) => void views } }), {
      replay: 'v1 0; ask a 1; ask a 2',
    });
    // Each view is also read at the start, and verified at the end.
    expect(reads).toEqual({ a: 4, b: 2 });
  });

  it('may be changed by a law, which no other law and no later turn sees', () => {
    const invariants = {
      empties: ({ views }) => views.a.list.splice(0).length >= 0,
      whole: ({ views, history }) => views.a.list.length === history.length,
    };
    expect(explore(pair(listing, { invariants }), { runs: 50 })).toBeUndefined();
    const short = ({ views }) => views.a.list.sort().length < 3;
    const { law, text } = explore(pair(listing, { invariants: { ...invariants, short } }));
    expect([law, text.includes('TypeError')]).toEqual(['short', false]);
  });

  it('is judged only once by a law that remembers the last one and throws', () => {
    let lastLength = 0;
    const constant = ({ views }) => {
      const hasGrown = views.a.list.length > lastLength;
      lastLength = views.a.list.length;
      if (hasGrown) throw new RangeError('it has grown');
    };
    const protocol = pair(listing, { invariants: { constant } });
    expect(explore(protocol, { replay: 'v1 0; ask a 1' }).law).toBe('constant');
  });

  it('stays as it was for a law that keeps it, also in a copy of the run', () => {
    const kept = [];
    const invariants = { keeps: (run) => void kept.push({ ...run }.views.a.list) };
    explore(pair(listing, { invariants }), { replay: 'v1 0; ask a 1; ask a 2' });
    expect(kept).toEqual([[], [1], [2, 1]]);
  });

  it.each([{}, { replay: 'v1 0; ask a 1' }])(
    "that reads another's state is refused: %j",
    (options) => {
      let requests = 0;
      const code = () => ({ view: () => requests, request: () => void requests++ });
      const invariants = { look: ({ views }) => void views };
      expect(() => explore(pair(code, { invariants }), options)).toThrow(
        /^The view of b changes outside of its handlers/,
      );
    },
  );
});

/** A history that the checker cannot decide is no pass, and no false alarm either. */
import { describe, expect, it } from 'vitest';
import { explore, linearizable } from '#reference/library/sim.ts';
import { Search } from '#reference/sim/protocol/search/search.ts';
import { groupCommit, LIST } from '#test/support/protocols/group-commit.ts';

const RUNS = 45;

const store = (written, group = 'always') => ({
  roles: {
    log: {
      code: groupCommit(written),
      names: ['log'],
      request: (draw) => ({ kind: 'append', value: draw.unique() }),
      lastRequests: () => [{ kind: 'read' }],
    },
  },
  faults: [],
  [group]: { atomic: linearizable(LIST) },
});

/** A search whose whole budget is small, so that it is used up soon. */
const searched = (protocol) => {
  const search = new Search({ protocol, call: (code) => code(), stepsMax: 300_000 }, '1');
  return { failing: search.find(RUNS), doubt: search.doubt(), report: search.tally.report() };
};

describe('a store that confirms a batch', () => {
  it.each(['always', 'invariants'])('passes in %s with an order that is hard to find', (group) => {
    const { failing, doubt, report } = searched(store((batch) => batch.toReversed(), group));
    expect([failing, doubt, report.runs]).toEqual([undefined, undefined, RUNS]);
    expect(report.repeatedRuns).toBeGreaterThan(0);
    expect(report.text).toMatch(/undecided runs? repeated/);
  });

  it('fails if it keeps six writes, although the quick check cannot tell', () => {
    const protocol = store((batch) => batch.slice(0, 6));
    const { law, replay } = explore(protocol, { runs: RUNS });
    expect([law, replay.match(/ask/g).length]).toEqual(['atomic', 8]);
    expect(explore(protocol, { replay }).law).toBe('atomic');
  });

  it('is no pass if it keeps ten, although each run with fewer open requests passes', () => {
    const protocol = store((batch) => batch.slice(0, 10));
    const { failing, doubt } = searched(protocol);
    expect(failing).toBeUndefined();
    expect(doubt.message).toMatch(/"atomic" is undecided.*11 open requests.*openRequestsMax/s);

    // The advice works: a law of one's own finds the lost write in that run.
    const replay = /^replay: '(.*)'$/m.exec(doubt.message)[1];
    const kept = ({ history }) => {
      const read = history.find(({ last }) => last)?.response;
      return !read || read.output.length === history.length - 1;
    };
    const always = { atomic: linearizable(LIST), kept };
    expect(explore({ ...protocol, always }, { replay }).law).toBe('kept');
  });
});

describe('a history whose states are too large for any budget', () => {
  const key = (state) => state.join().padEnd(2 ** 26);
  const atomic = linearizable({ ...LIST, key });
  const protocol = { ...store((batch) => batch), always: { atomic } };
  const append = 'ask log {"kind":"append","value":1}';
  const replay = `v1 0; ${append}; ${append}; ${append}; calm`;

  it('makes a replay throw', () => {
    expect(() => explore(protocol, { replay })).toThrow('"atomic" is undecided');
  });

  it('makes the law throw if a program calls it directly', () => {
    const history = [0, 2, 4, 6].map((at) => ({
      node: 'log',
      input: { kind: 'append', value: at },
      invokedAt: at,
      response: { output: 'ok', at: at + 1 },
    }));
    expect(() => atomic({ history })).toThrow('undecided');
  });
});

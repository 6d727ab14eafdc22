/** `explore` finds mistakes, passes correct programs, and injects the faults that are declared and no others. */
import { describe, expect, it } from 'vitest';
import { answered, explore } from '#reference/library/sim.ts';
import { election, pair } from './election.ts';

const FAULTS = ['reorder', 'lose', 'duplicate', 'crash', 'skew'];
const stepsOf = (failure) => failure.replay.split('; ').slice(1);

describe('the search', () => {
  it('gives the same result for a seed, and another for another', () => {
    const replays = [1, '1', 2].map((seed) => explore(election('never'), { seed }).replay);
    expect(replays[1]).toBe(replays[0]);
    expect(replays[2]).not.toBe(replays[0]);
  });

  it('plays as many runs as its budget says', () => {
    let runs = 0;
    explore(
      pair(() => ({}), { eventually: { counted: () => void runs++ } }),
      { runs: 17 },
    );
    expect(runs).toBe(17);
  });

  it.each([1, 2, 3])('shrinks to the 12 steps that two leaders need, with seed %i', (seed) => {
    expect(stepsOf(explore(election('never'), { seed }))).toHaveLength(12);
  });

  it('crashes a node between a send and a store, and passes the other order', () => {
    expect(explore(election('after')).text).toMatch(
      /sends yes to \w; crashes before it stores true\n/,
    );
    expect(explore(election('before'), { runs: 300 })).toBeUndefined();
  });

  it.each([
    ['start', 'trip-at-start a 1'],
    ['request', 'trip a 1'],
    ['elapsed', 'trip a 1'],
  ])('crashes a node between two stores in its %s', (handler, step) => {
    const code = (host) => {
      if (host.stored === 'half') host.emit('torn');
      const write = () => ['half', 'whole'].forEach((state) => host.store(state));
      if (host.self === 'b') return {};
      if (handler === 'start' && !host.stored) write();
      if (handler === 'elapsed') host.setTimer('write', 100);
      return { [handler]: write };
    };
    const always = { whole: ({ outputs }) => outputs.length === 0 };
    expect(stepsOf(explore(pair(code, { faults: ['crash'], always })))).toContain(step);
  });

  it('asks a node that has not answered, unless its role forbids that', () => {
    const always = { once: ({ history }) => history.length < 2 };
    expect(explore(pair(() => ({}), { always })).law).toBe('once');
    expect(
      explore(
        pair(() => ({}), { always }, { openRequestsMax: 1 }),
        { runs: 200 },
      ),
    ).toBeUndefined();
  });
});

describe('each fault', () => {
  /** a sends each request to b, which emits it. Each node emits its clock when it starts. */
  const relay = (host) => {
    host.emit({ startMs: host.now() });
    return {
      request: (number) => host.send('b', number),
      receive: (_, number) => host.emit({ number }),
    };
  };
  const numbers = ({ outputs }) => outputs.flatMap(({ value }) => value.number ?? []);
  const isCrashed = ({ outputs }) => outputs.filter(({ value }) => !value.number).length > 2;
  const LAWS = {
    reorder: (run) => numbers(run).every((number, at, all) => at === 0 || number >= all[at - 1]),
    lose: (run) => isCrashed(run) || run.history.every(({ input }) => numbers(run).includes(input)),
    duplicate: (run) => new Set(numbers(run)).size === numbers(run).length,
    crash: (run) => !isCrashed(run),
    skew: ({ outputs }) => outputs.slice(0, 2).every(({ value }) => !value.startMs),
  };

  it.each(FAULTS)('%s happens if it is declared, and else never', (fault) => {
    const eventually = { [fault]: LAWS[fault] };
    expect(explore(pair(relay, { faults: [fault], eventually })).law).toBe(fault);
    const faults = FAULTS.filter((other) => other !== fault);
    expect(explore(pair(relay, { faults, eventually }), { runs: 250 })?.text).toBeUndefined();
  });

  it('with mayDie alone, a node stops within a broadcast and never restarts', () => {
    let restarts = 0;
    const code = (host) => {
      if (host.stored) restarts++;
      host.store(true);
      return {
        request: () => ['b', 'c'].forEach((to) => host.send(to, 'news')),
        receive: () => host.emit('news'),
      };
    };
    const failure = explore({
      roles: {
        teller: { code, names: ['a'], request: () => 'go', mayDie: 1 },
        others: { code, names: ['b', 'c'] },
      },
      faults: [],
      eventually: {
        'all or none': ({ outputs }) => new Set(outputs.map(({ node }) => node)).size !== 1,
      },
    });
    expect(stepsOf(failure)).toEqual(['trip a 1', 'ask a "go"', 'calm']);
    expect(failure.text).toContain('the faults end, but a stays down');
    expect(restarts).toBe(0);
  });

  it('with drift, no timer runs out early on its own clock', () => {
    const code = (host) => {
      let dueMs = 0;
      const set = () => {
        const delayMs = Math.ceil(host.random() * 3_000);
        dueMs = host.now() + delayMs;
        host.setTimer('next', delayMs);
      };
      set();
      return { elapsed: () => (host.now() < dueMs ? host.emit('early') : set()) };
    };
    const always = { 'on time': ({ outputs }) => outputs.length === 0 };
    expect(explore(pair(code, { drift: 0.3, always }), { runs: 200 })).toBeUndefined();
  });
});

describe('what a law sees', () => {
  const seenIn = (replay, code, role) => {
    let seen;
    explore(pair(code, { faults: ['crash'], always: { look: (run) => void (seen = run) } }, role), {
      replay,
    });
    return seen;
  };
  const telling = (host) => ({
    request(_, answer) {
      if (host.self === 'a') host.send('b', 'news');
      answer('ok');
    },
  });

  it.each([
    ['ask a 1; pass a b 1; ask b 2', true],
    ['ask a 1; ask b 2; pass a b 1', false],
    ['ask a 1; stop b; pass a b 1; restart b; ask b 2', false],
    ['ask b 1; ask b 2', true],
  ])('after %s, mayKnow is %s', (steps, expected) => {
    const { history, mayKnow } = seenIn(`v1 0; ${steps}`, telling);
    expect([mayKnow(history[0], history[1]), mayKnow(history[1], history[0])]).toEqual([
      expected,
      false,
    ]);
  });

  it.each([
    ['ask a 1; pass a b 1; wait 50; ask a 2; calm', true],
    ['ask a 1; wait 50', false],
    ['ask a 1; ask a 2', false],
    ['stop a', false],
  ])('after %s, faultless is %s', (steps, expected) => {
    expect(seenIn(`v1 0; ${steps}`, telling).faultless).toBe(expected);
  });

  it('has each answer with its own request, and marks crashed and last ones', () => {
    const open = [];
    const code = () => ({
      request: (number, answer) => (number === 2 ? open[0]('first') : open.push(answer)),
    });
    const { history } = seenIn('v1 0; ask a 1; ask a 2; stop a; calm', code, {
      lastRequests: () => [9],
    });
    expect(history.map(({ response, crashed, last }) => [response?.output, crashed, last])).toEqual(
      [
        ['first', false, false],
        [undefined, true, false],
        [undefined, false, true],
      ],
    );
    expect(answered({ history })).toBe('a never answers 9');
  });
});

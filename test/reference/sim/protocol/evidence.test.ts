/** A pass of `explore` means something: when laws are judged, what a failure advises, and what the report counts. */
import { describe, expect, it } from 'vitest';
import { answered, explore, linearizable } from '#reference/library/sim.ts';
import { election, pair } from './election.ts';

const COUNTER = { initial: 0, step: (count) => ({ state: count + 1, output: count + 1 }) };

const counter = () => {
  let count = 0;
  return { request: (_, answer) => answer(++count) };
};

/** Takes a lock for each request without asking anybody, and gives it back after 100 ms. */
const careless = (host) => {
  const held = new Set();
  return {
    request(number) {
      host.emit(1);
      held.add(number);
      host.setTimer(`release ${number}`, 100);
    },
    elapsed(timer) {
      held.delete(Number(timer.split(' ')[1]));
      host.emit(-1);
    },
    view: () => held.size,
  };
};
const holders = ({ outputs }) => outputs.reduce((sum, { value }) => sum + value, 0);

const reportOf = (protocol, options) => {
  let report;
  explore(protocol, { ...options, onReport: (given) => (report = given) });
  return report;
};

describe('a law in always', () => {
  it('must hold after every handler, and is sent to eventually if it holds again', () => {
    const laws = { 'one holder': (run) => holders(run) <= 1 };
    const failure = explore(pair(careless, { always: laws }));
    expect(failure.replay).toMatch(/^v1 \d+; ask a \d+; ask a \d+$/);
    expect(failure.text).toContain('move it to "eventually"');
    expect(explore(pair(careless, { always: laws }), { replay: failure.replay }).text).toBe(
      failure.text,
    );
    expect(explore(pair(careless, { eventually: laws }), { runs: 50 })).toBeUndefined();
  });

  it('must hold before the first request too', () => {
    const always = { busy: (run) => holders(run) > 0 };
    const failure = explore(pair(careless, { always }));
    expect(failure.text).toMatch(/must hold from the start.*move it to "eventually"/s);
    expect(explore(pair(careless, { always }), { replay: failure.replay }).law).toBe('busy');
  });

  it('is not sent there if it stays broken', () => {
    expect(explore(election('never')).text).not.toContain('eventually');
  });

  it('is judged at the start, after each change of history or outputs, and at the end', () => {
    const seen = [];
    const look = ({ history, outputs }) =>
      void seen.push(
        [...history.map(({ crashed }) => (crashed ? 'crashed' : 'open')), outputs.length].join(),
      );
    const code = (host) => ({
      request: () => ['silent', 'emit'].forEach((word) => host.send('b', word)),
      receive: (_, word) => word === 'emit' && host.emit(word),
    });
    const replay = 'v1 0; ask a 1; pass a b 1; wait 5; pass a b 2; stop b; stop a; restart a';
    explore(pair(code, { faults: ['crash'], always: { look } }), { replay });
    expect(seen).toEqual(['0', 'open,0', 'open,1', 'crashed,1', 'crashed,1']);
  });

  it.each([
    ['alone', (law) => law],
    ['inside another law', (law) => (run) => law({ ...run, history: run.history })],
  ])('that is linearizable, %s, checks the history once', (_, wrap) => {
    let selected = 0;
    const always = { atomic: wrap(linearizable(COUNTER, () => ++selected > 0)) };
    explore(pair(counter, { always }), { replay: 'v1 0; ask a 1; ask a 2; ask a 3' });
    expect(selected).toBe(3);
  });
});

describe('a timer that is still due', () => {
  const slow = (delayMs) => (host) => {
    const open = [];
    return {
      request(_, answer) {
        open.push(answer);
        host.setTimer('retry', delayMs);
      },
      elapsed: () => open.splice(0).forEach((answer) => answer('ok')),
    };
  };
  const textOf = (code, more?) =>
    explore(pair(code, { eventually: { answered }, ...more }), { runs: 50 })?.text;

  it('is named, with a settleMs that passes', () => {
    expect(textOf(slow(25_000))).toContain(
      'The timer "retry" of a is still due, within 15 s.\nWith settleMs: 100000 instead of 10000, the law holds in this run.',
    );
    expect(textOf(slow(25_000), { settleMs: 100_000 })).toBeUndefined();
  });

  it('is not cleared of blame because the history of the longer run is undecided', () => {
    const bulky = {
      initial: 0,
      step: () => ({ state: 0, output: 'ok' }),
      key: () => ' '.repeat(400_000),
    };
    const always = { atomic: linearizable(bulky) };
    const { text } = explore(pair(slow(25_000), { always, eventually: { answered } }), {
      replay: 'v1 0; ask a 1; ask a 2; calm',
    });
    expect(text).toContain('With settleMs: 100000 instead of 10000');
  });

  it('is named if it is due much later', () => {
    expect(textOf(slow(3_600_000))).toContain('within 3590 s.\nIf the nodes need that time, raise');
  });

  it('is cleared of blame if more time does not help', () => {
    const deaf = (host) => {
      for (const name of 'uvwxyz') host.setTimer(name, 3_000);
      return { elapsed: (name) => host.setTimer(name, 3_000) };
    };
    expect(textOf(deaf)).toContain(
      '"x" of a, b is still due, within 2 s.\n2 more timers are due no later.\nThis run also fails with settleMs: 100000',
    );
  });

  it('is not mentioned if there is none', () => {
    expect(textOf(() => ({}))).not.toContain('settleMs');
  });
});

describe('linearizable', () => {
  it.each([
    ['no node answers', () => ({}), linearizable(COUNTER)],
    ['its filter keeps no call', counter, linearizable(COUNTER, ({ input }) => input === 'typo')],
    ['it is wrapped', () => ({}), ({ history }) => linearizable(COUNTER)({ history })],
  ])('throws without an answer, when %s', (_, code, atomic) => {
    expect(() => explore(pair(code, { always: { atomic } }), { runs: 20 })).toThrow(
      'Nothing was tested by the law "atomic": no run had an answer',
    );
  });

  it('needs no answer in a replay, and a search needs no law', () => {
    const always = { atomic: linearizable(COUNTER) };
    const silent = () => ({});
    expect(explore(pair(silent, { always }), { replay: 'v1 0; ask a 1' })).toBeUndefined();
    expect(explore(pair(silent), { runs: 20 })).toBeUndefined();
  });
});

describe('a law in sometimes', () => {
  const search = (law, options?) =>
    explore(pair(careless, { sometimes: { mine: law } }), { runs: 30, ...options });

  it.each([
    ['holds for a moment', (run) => holders(run) === 2],
    ['reads views', ({ views }) => views.a === 2],
    ['throws while the run is empty', ({ outputs }) => outputs[1].value === 1],
    ['uses an assertion', (run) => void expect(holders(run)).toBe(2)],
  ])('may be one that %s', (_, law) => {
    expect(search(law)).toBeUndefined();
  });

  it.each([
    ['is false', () => false, 'has held in no run.\nIt must return true'],
    ['returns undefined', ({ views }) => views.c?.isLeader, 'has held in no run.\nIt must'],
    ['has a bug', ({ views }) => views.c.isLeader, 'Seen: the law itself throws TypeError'],
  ])('ends the search with an error if it always %s', (_, law, words) => {
    expect(() => search(law)).toThrow(words);
  });

  it('hides no failure, and is not demanded of a replay', () => {
    const sometimes = { never: () => false };
    expect(explore(election('never', { sometimes })).law).toBe('one leader');
    expect(search(() => false, { replay: 'v1 0; ask a 1' })).toBeUndefined();
  });
});

describe('the report', () => {
  const FAULTS = ['reorder', 'lose', 'duplicate', 'crash', 'skew'];
  const relay = (host) => ({
    request(number, answer) {
      host.send('b', number);
      if (number % 2 === 1) answer('ok');
    },
  });

  it('counts what has happened', () => {
    const sometimes = { asked: ({ history }) => history.length > 0, never: () => false };
    const replay = `v1 0; clock a 1000 1; clock b 0 1.1; ask a 1; ask a 2; ask a 3; ask a 4; ask a 5; lose a b 1;
      pass a b 3; pass a b 2; copy a b 3; copy a b 2; stop b; pass a b 4; copy a b 3; trip a 1; ask a 7; calm`;
    const protocol = pair(relay, { faults: FAULTS, drift: 0.1, sometimes });
    const { text, ...data } = reportOf(protocol, { replay });
    expect(data).toEqual({
      runs: 1,
      repeatedRuns: 0,
      requests: 6,
      answers: 3,
      faults: { reorder: 1, lose: 1, duplicate: 2, crash: 2, skew: 1, drift: 1 },
      sometimes: { asked: 1, never: 0 },
    });
    expect(text).toMatch(/^1 run, with 6 requests and 3 answers\n.*1 lost message\b/s);
    expect(text).toMatch(/\n"asked" held in 1 run\n"never" held in 0 runs$/);
  });

  it.each(FAULTS)('of a search with %s counts that fault and no other', (fault) => {
    const { runs, faults } = reportOf(pair(relay, { faults: [fault] }), { runs: 120 });
    const happened = Object.keys(faults).filter((kind) => faults[kind] > 0);
    expect([runs, happened]).toEqual([120, [fault]]);
  });

  it('shows a declared fault that has never happened', () => {
    const { text } = reportOf(pair(counter, { faults: ['lose'] }), { runs: 20 });
    expect(text).toContain('0 lost messages');
  });
});

/** A user's own mistake is named as such: in a node, a law, a field or a replay. */
import { describe, expect, it } from 'vitest';
import { explore } from '#reference/library/sim.ts';
import { catching, election, pair } from './election.ts';

const cycle = { next: {} };
cycle.next = cycle;
const later = async () => {};

describe('the code of a node', () => {
  it.each([
    ['throws TypeError: Cannot read', (host) => host.stored.count],
    ['makes a promise', () => void later().then(later)],
    ['throws Error: Math.random cannot be used', () => Math.random()],
    ['throws Error: Date.now cannot be used', () => Date.now()],
    ['throws Error: setTimeout cannot be used', () => setTimeout(() => {}, 1)],
    [
      'sends a message that is no JSON: votes.0 is an instance of Set',
      (host) => host.send('b', { votes: [new Set()] }),
    ],
    ['sends a message that is no JSON: it is undefined', (host) => host.send('b')],
    ['sends a message that is no JSON: it has a cycle', (host) => host.send('b', cycle)],
    [
      'stores a state that is no JSON: until is Infinity',
      (host) => host.store({ until: Infinity }),
    ],
    ['emits an output that is no JSON: it is a bigint', (host) => host.emit(1n)],
    ['sends to "B", which is no node. The nodes are a, b', (host) => host.send('B', 1)],
    ['asks for the nodes of "third", which is no role', (host) => host.nodes('third')],
    ['calls setTimer(retry, NaN)', (host) => host.setTimer('retry', Number.NaN)],
    ['answers one request twice', (_, answer) => [1, 2].forEach((each) => answer(each))],
    [
      'takes more than 10000 actions',
      (host) => Array.from({ length: 20_000 }, () => host.send('b', 1)),
    ],
  ])('%s', (words, deed) => {
    const { text } = explore(pair((host) => ({ request: (_, answer) => deed(host, answer) })));
    expect(text).toContain(`The code of a ${words}`);
    expect(text).toMatch(/\nLook at .*mistakes\.test\.ts:\d+/);
    expect(text).toMatch(/\n> a is asked: \d+/);
    // A node may catch its own errors, but not those of the simulator.
    const caught = explore(pair(catching(deed)), { runs: 10 });
    expect(caught?.text.split('\n')[0]).toBe(
      words.includes('TypeError') ? undefined : text.split('\n')[0],
    );
  });

  it('is async, and its rejection ends no process', async () => {
    const request = async () => {
      await later();
      throw new Error('late');
    };
    expect(explore(pair(() => ({ request }))).text).toContain('The code of a makes a promise');
    await later();
  });

  it.each([
    ['returns no object with a function receive', () => ({ receive: undefined })],
    ['has no function request', () => ({ request: undefined })],
    [
      'sets a timer, but has no function elapsed',
      (host) => ({ request: () => host.setTimer('x', 1) }),
    ],
  ])('%s', (words, code) => {
    expect(explore(pair(code)).text).toContain(`The code of a ${words}`);
  });

  it.each([
    [
      'each message causes',
      (host) => ({
        request: () => host.send('b', 0),
        receive: (from, count) => host.send(from, count + 1),
      }),
    ],
    [
      'each message causes',
      (host) => ({
        request: () => host.send('b', 0),
        receive: () => host.nodes().forEach((to) => host.send(to, 0)),
      }),
    ],
    [
      'timers of 0 ms',
      (host) => ({ request: () => host.setTimer('x', 0), elapsed: () => host.setTimer('x', 0) }),
    ],
  ])('never comes to rest, because %s', (words, code) => {
    const { law, text } = explore(pair(code));
    expect(law).toBe('the nodes come to rest');
    expect(text).toContain(`Seen: ${words}`);
    expect(text.split('\n').length).toBeLessThan(40);
  });

  it('floods ten nodes for ever, or passes each message on only once', () => {
    const flood = (isOnce) => (host) => {
      const seen = new Set();
      const tell = (news) => {
        if (isOnce && seen.has(news)) return;
        seen.add(news);
        for (const to of host.nodes()) host.send(to, news);
      };
      return { request: tell, receive: (_, news) => tell(news) };
    };
    const run = (isOnce, replay?) =>
      explore(
        {
          roles: { all: { code: flood(isOnce), names: 'abcdefghij'.split(''), request: () => 1 } },
          faults: [],
        },
        { replay },
      );
    const asks = Array.from({ length: 100 }, (_, number) => `ask a ${number}`).join('; ');
    expect(run(true, `v1 0; ${asks}; calm`)).toBeUndefined();
    expect(run(false).replay).toMatch(/^v1 \d+; ask \w 1; calm$/);
  });

  it('may have a long cascade of messages that ends', () => {
    const code = (host) => ({
      request: () => host.send('b', 30),
      receive: (from, left) => left > 0 && host.send(from, left - 1),
    });
    expect(explore(pair(code), { runs: 150 })).toBeUndefined();
  });

  it('shares no object through a message, a copy of it, or its disk', () => {
    const code = (host) => {
      if (host.stored) host.emit(host.stored.list.push('changed'));
      return {
        request() {
          const data = { list: [], absent: undefined };
          host.store(data);
          host.send('b', data);
          data.list.push('changed');
        },
        receive: (_, { list }) => host.emit(list.push('changed')),
      };
    };
    let lengths;
    const always = { look: ({ outputs }) => void (lengths = outputs.map(({ value }) => value)) };
    const replay = 'v1 0; ask a 1; pass a b 1; copy a b 1; stop a; restart a; stop a; restart a';
    explore(pair(code, { faults: ['duplicate', 'crash'], always }), { replay });
    expect(lengths).toEqual([1, 1, 1, 1]);
  });

  it('does nothing, because its role has no request', () => {
    expect(() => explore(pair(() => ({}), {}, { request: undefined }))).toThrow(
      'Nothing was tested',
    );
  });

  it('keeps state outside of its function', () => {
    let requests = 0;
    const code = (host) => ({ request: () => ++requests === 3 && host.emit('third') });
    const always = { quiet: ({ outputs }) => outputs.length === 0 };
    expect(() => explore(pair(code, { always }))).toThrow('the same steps did not fail again');
  });

  it('leaves the real clock and chance as they were, also after an exception', () => {
    const before = [Math.random, Date];
    expect(() => explore(pair(() => ({}), { always: { odd: () => 1 } }))).toThrow(TypeError);
    expect([Math.random, Date]).toEqual(before);
  });
});

describe('a law', () => {
  const withLaw = (law, group = 'always', code = () => ({})) =>
    explore(pair(code, { [group]: { mine: law } }));

  it('may use assertions', () => {
    const { text } = withLaw(({ history }) => expect(history).toHaveLength(0));
    expect(text).toMatch(/^The law "mine" is broken\nSeen: expected .* length of \+0 but got 1\n/);
  });

  it('is not shrunk into a bug of its own', () => {
    expect(
      withLaw(({ history }) => history.length > 0 && history[0].input > 99).text,
    ).not.toContain('throws');
    expect(withLaw(({ outputs }) => outputs[0].value).text).toContain(
      'the law itself throws TypeError',
    );
  });

  it.each([
    ['The law "mine" returns a promise', async () => true, 'always'],
    ['The law "mine" returns 0', () => 0, 'eventually'],
    ['Move it to "invariants"', ({ views }) => !views.a, 'always'],
  ])('that cannot be used: %s', (words, law, group) => {
    expect(() => withLaw(law, group)).toThrow(words);
  });

  it.each([
    [
      'returns a value that is no JSON: it is an instance of Map',
      () => ({ view: () => new Map() }),
    ],
    ['uses the host of a outside', (host) => ({ view: () => host.send('b', 1) })],
  ])('reads a view that %s', (words, code) => {
    expect(() => withLaw(({ views }) => !views, 'invariants', code)).toThrow(
      `The function view() of a ${words}`,
    );
  });
});

describe('a field', () => {
  it.each([
    ['faults: expected a list of some of', { faults: undefined }],
    ['faults: expected a list of some of', { faults: ['loss'] }],
    ['protocol: expected only the fields', { invariant: {} }],
    ['always: expected an object with a function for each law', { always: () => false }],
    ['drift: expected', { drift: 1 }],
    ['settleMs: expected', { settleMs: Infinity }],
    ['roles: expected 1 to 32 nodes', { roles: {} }],
    ['roles.first.names: expected each name once', {}, { names: ['a', 'a'] }],
    ['roles.first.names: expected strings without space', {}, { names: ['a b'] }],
    ['roles.first.mayDie: expected a whole number from 0 to 1', {}, { mayDie: 2 }],
    ['A request to a is no JSON', {}, { request: () => undefined }],
    ['sometimes: expected an object with a function for each law', { sometimes: [1] }],
    ['onReport: expected a function', {}, {}, { onReport: true }],
    ['runs: expected', {}, {}, { runs: 0 }],
    ['options: expected only the fields', {}, {}, { run: 5 }],
  ])('%s', (words, more, role?, options?) => {
    expect(() =>
      explore(
        pair(() => ({}), more, role),
        options,
      ),
    ).toThrow(words);
  });
});

describe('a replay', () => {
  /** Every verb of version 1, which every later version must read. */
  const VERSION_1 = `v1 936; clock a 1000 1.1; trip-at-start b 5; ask a "campaign"; ask b "campaign"; pass a a 1;
    pass b b 1; lose a b 1; trip c 1; pass a c 1; restart c; stop c; restart c; copy a a 1; wait 100; calm`;
  const everything = { faults: ['lose', 'duplicate', 'crash', 'skew'], drift: 0.1 };

  it('of version 1 is read', () => {
    const { law, replay } = explore(election('after', everything), { replay: VERSION_1 });
    expect([law, replay]).toEqual(['one leader', VERSION_1.replace(/\s+/g, ' ')]);
  });

  it('of version 1 keeps its random numbers', () => {
    const code = (host) => ({ request: () => host.emit(host.random()) });
    const always = { drawn: ({ outputs }) => outputs.map(({ value }) => value).join() };
    expect(explore(pair(code, { always }), { replay: 'v1 936; ask a 1' }).text).toContain(
      'Seen: 0.9636834838893265',
    );
  });

  it('passes once the mistake is fixed, if its steps can still be taken', () => {
    expect(
      explore(election('before'), { replay: 'v1 0; ask a "campaign"; pass a b 1; calm' }),
    ).toBeUndefined();
  });

  it('no longer fits if the fix sends other messages', () => {
    const { replay } = explore(election('never'));
    expect(() => explore(election('before'), { replay })).toThrow(
      /no longer fits the protocol\. Step \d+ is "pass \w \w \d", but the network has no such message/,
    );
  });

  it.each([
    ['ask d 1', 'no node is called "d"'],
    ['stop a', '"crash" is not among the faults'],
    ['ask a 1; lose a b 1', '"lose" is not among the faults'],
    ['clock a 5 1', 'the faults allow no such clock'],
    ['calm a', 'too many nodes would stay down'],
  ])('%s does not fit: %s', (steps, words) => {
    expect(() => explore(election('never', { faults: [] }), { replay: `v1 0; ${steps}` })).toThrow(
      words,
    );
  });

  it.each([
    ['', 'expected a text that begins like'],
    [{ replay: 'v1 5; calm' }, 'expected a text, such as failure.replay'],
    ['v2 5; calm', 'a newer version'],
    ['v1 5; calm; ask a {"cut', 'step 2 cannot be read'],
    ['v1 5; constructor', 'step 1 cannot be read'],
  ])('"%s" cannot be read', (replay, words) => {
    expect(() => explore(election('never'), { replay })).toThrow(words);
  });

  it('is printed so that it can be pasted, whatever the requests contain', () => {
    const text = 'it\'s; "odd" \\ \u001B[2J \u202E\n';
    const protocol = pair(
      () => ({}),
      { always: { none: ({ history }) => history.length === 0 } },
      { request: () => text },
    );
    const failure = explore(protocol);
    expect(failure.text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u);
    const pasted = /^replay: '(.*)'$/m.exec(failure.text)[1].replaceAll(/\\(.)/g, '$1');
    const always = { same: ({ history }) => history[0].input !== text };
    expect(explore({ ...protocol, always }, { replay: pasted }).law).toBe('same');
  });
});

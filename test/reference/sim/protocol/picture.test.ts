/** The recording of a failing run has what the picture needs, and the world runs without Node.js. */
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import { momentsOf } from '#reference/picture/moments.ts';
import { mermaidOf } from '#reference/picture/mermaid.ts';
import { callsOf } from '#reference/picture/page/replicas/calls.ts';
import { replay } from '#reference/sim/protocol/search/replay.ts';
import { recordingOf } from '#reference/sim/protocol/show/recording.ts';
import { failureText } from '#reference/sim/protocol/show/text.ts';
import { parseReplay } from '#reference/sim/protocol/steps.ts';
import { pair } from './election.ts';

const played = (protocol, steps) =>
  replay({ protocol, call: (code) => code() }, parseReplay(`v1 0; ${steps}`));

/** a answers a request when b has stored it. */
const keeper = (host) => {
  const open = new Map();
  let value = host.stored ?? 0;
  return {
    view: () => ({ value }),
    request(number, answer) {
      open.set(number, answer);
      host.send('b', { type: 'put', number });
    },
    receive(from, { type, number }) {
      if (type === 'done') return open.get(number)(number);
      host.store((value = number));
      host.send(from, { type: 'done', number });
    },
  };
};

it('has cards, fields, stores, crashes, calls, and ends at the answer that breaks the law', () => {
  const always = { 'in order': ({ history }) => !history[1]?.response };
  const protocol = pair(keeper, { faults: ['reorder', 'lose', 'crash'], always });
  const steps = 'ask a 1; ask a 2; pass a b 2; stop b; pass a b 1; restart b; pass b a 1; ask a 3';
  const recording = recordingOf(played(protocol, steps));
  const { moments, bad } = momentsOf(recording);
  expect(moments.map(({ words }) => words)).toEqual([
    'a is asked: 1.',
    'a sends b put {number: 1}.',
    'a is asked: 2.',
    'a sends b put {number: 2}.',
    'b receives put {number: 2} from a.',
    'b stores 2.',
    'b sends a done {number: 2}.',
    'b now shows value: 0 -> 2.',
    'b crashes.',
    'b is stopped, and the message is lost.',
    'b restarts.',
    'a receives done {number: 2} from b.',
    'a answers 2.',
    'The law "in order" is broken.',
  ]);
  expect(moments[bad].words).toBe('a answers 2.');
  expect([0, bad].map((at) => moments[at].nodes[1].card)).toEqual([
    { view: ['value: 0'] },
    { view: ['value: 2'], stored: '2' },
  ]);
  expect(callsOf(recording).map(({ response }) => response?.isWrong)).toEqual([undefined, true]);
  expect(mermaidOf(recording)).toContain('p1->>p2: put');
});

it('of a liveness law leaves repeats out, says so, and has the last views', () => {
  const code = (host) => {
    let ticks = 0;
    host.setTimer('tick', 100);
    return {
      view: () => ticks,
      elapsed() {
        host.send('b', ++ticks);
        host.setTimer('tick', 100);
      },
    };
  };
  const world = played(pair(code, { eventually: { never: () => false } }), 'calm');
  expect(failureText(world, [])).toMatch(
    /\(\d+ more events are left out; the option allEvents: true shows them\)\nIn the end, a, b show 100\n/,
  );
  const { moments, bad } = momentsOf(recordingOf(world));
  expect(moments.length).toBeLessThan(120);
  expect(moments[bad]).toMatchObject({
    kind: 'end',
    nodes: [{ card: { view: ['100'] } }, { card: { view: ['100'] } }],
  });
});

it('marks the store that breaks an invariant, and has the view on the card from then on', () => {
  const code = (host, state = { count: 0 }) => ({
    view: () => state,
    request() {
      host.store((state = { count: 1 }));
      host.send('b', 'done');
    },
  });
  const invariants = { zero: ({ views }) => views.a.count === 0 };
  const { moments, bad } = momentsOf(recordingOf(played(pair(code, { invariants }), 'ask a 1')));
  expect(moments.slice(0, bad + 1).map(({ words, nodes }) => [words, nodes[0].card])).toEqual([
    ['a is asked: 1.', { view: ['count: 0'] }],
    ['a stores count: 0 -> 1.', { view: ['count: 1'], stored: '{count: 1}' }],
  ]);
});

it('the world needs no module of Node.js and no package', async () => {
  const { metafile } = await build({
    entryPoints: [
      'search/search.ts',
      'show/advice.ts',
      'show/text.ts',
      'show/recording.ts',
      'laws.ts',
      'validate.ts',
    ].map((file) => `reference/sim/protocol/${file}`),
    bundle: true,
    platform: 'browser',
    outdir: 'unused',
    write: false,
    metafile: true,
  });
  expect(Object.keys(metafile.inputs).filter((file) => !file.startsWith('reference/'))).toEqual([]);
});

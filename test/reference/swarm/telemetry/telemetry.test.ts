/** The recorder of a swarm: nested times, buckets and bounds. A recorded run is the same run. */
import { expect, it } from 'vitest';
import { runMessages } from '#reference/swarm/engines/message-engine.ts';
import { createRecorder, STORED_MAX } from '#reference/swarm/telemetry/recorder.ts';

it('gives each span its parent, and its time without the inner spans', () => {
  let nowMs = 0;
  const recorder = createRecorder(() => nowMs);
  const endRound = recorder.span('swarm.round');
  nowMs += 1;
  const endContact = recorder.span('swarm.contact');
  nowMs += 10;
  endContact();
  endRound();
  nowMs += 100;
  const { spans, spanTotals } = recorder.finish({}, undefined);
  expect(spans.map(({ name, parent, tookMs }) => [name, parent?.name, tookMs])).toEqual([
    ['swarm.run', undefined, 111],
    ['swarm.round', 'swarm.run', 11],
    ['swarm.contact', 'swarm.round', 10],
  ]);
  expect([...spanTotals.values()].map(({ selfMs }) => selfMs)).toEqual([100, 1, 10]);
});

it('leaves out spans and events beyond its bound, and counts them', () => {
  const recorder = createRecorder(() => 0);
  for (let contact = 1; contact <= STORED_MAX + 2; contact++) {
    const end = recorder.span('swarm.contact');
    recorder.event('swarm.liar.detected', {});
    if (contact > STORED_MAX) recorder.span('swarm.state.merge')();
    end();
  }
  const { spans, events } = recorder.finish({}, undefined);
  expect([spans.length, events.length]).toEqual([1 + STORED_MAX, STORED_MAX]);
  expect(spans[0]!.attributes).toEqual({ 'omitted.spans': 4, 'omitted.events': 2 });
});

it('puts a value at a bound into the bucket below it', () => {
  const recorder = createRecorder(() => 0);
  for (const [value, times] of [
    [2, 1],
    [3, 2],
    [10_001, 4],
  ] as const) {
    recorder.measure('swarm_agent_load_messages', value, times);
  }
  const [metric] = recorder.finish({}, undefined).metrics;
  expect(metric?.instrument === 'histogram' && metric.distributions.get('')).toMatchObject({
    counts: [1, 2, 0, 0, 0, 0, 0, 0, 0, 0, 4],
    count: 7,
    sum: 40_012,
  });
});

it('changes nothing of a run', () => {
  const adversary = { lie: 'forge', liars: [3, 7] } as const;
  const options = {
    agents: 20,
    fanOut: 2,
    seed: 1,
    rule: 'relayed-votes',
    roundsMax: 60,
    adversary,
  } as const;
  expect(runMessages({ ...options, telemetry: createRecorder(() => 0) })).toEqual(
    runMessages(options),
  );
});

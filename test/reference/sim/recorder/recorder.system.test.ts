/** Recorded runs of the simulator. */
import { describe, expect, it } from 'vitest';
import { planOfTrial, runTrial, type Trial } from '#reference/commands/sim/trial.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { momentsOf } from '#reference/picture/moments.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { fitting } from '#reference/sim/recorder/fitting.ts';
import { createRecorder } from '#reference/sim/recorder/recorder.ts';

const trial: Trial = {
  seed: '1',
  knobs: {
    nodes: 4,
    entries: 30,
    loss: 0.2,
    duplicates: 0.1,
    reorder: true,
    partitions: 1,
    crashes: 1,
  },
  nemeses: ['pause'],
  canary: undefined,
  kept: undefined,
};

const record = async (given: Trial) => {
  const recorder = createRecorder(planOfTrial(given), referenceLayers);
  const report = await runTrial(given, { recorder });
  return { report, recording: recorder.recording('A run', report) };
};

/** Every message that is heard was sent before, by the other one. */
const expectWhole = ({ events }: Recording): void => {
  const hearings = events.flatMap((event, place) =>
    event.on === 'hear' ? [{ event, place, say: events[event.of] }] : [],
  );
  expect(hearings.length).toBeGreaterThan(0);
  for (const { event, place, say } of hearings) {
    expect(event.of).toBeLessThan(place);
    expect(say).toMatchObject({ on: 'say', to: event.node });
  }
};

describe('a recorded run', async () => {
  const { report, recording } = await record(trial);
  const { events, names } = recording;

  it('is the same run as without the recorder', async () => {
    const { traceHash, frames } = await runTrial(trial);
    expect(report).toMatchObject({ traceHash, frames, verdict: 'held' });
    expect(recording.finding).toBeUndefined();
  });

  it('has every entry on every node in the end', () => {
    const { moments } = momentsOf(recording);
    const rows = moments
      .at(-1)!
      .nodes.map((node) => Object.fromEntries(node.rows.map(({ author, upTo }) => [author, upTo])));
    expect(rows).toHaveLength(names.length);
    for (const row of rows) expect(row).toEqual(rows[0]);
    expect(Object.keys(recording.written)).toHaveLength(
      Object.values(rows[0]!).reduce((sum, count) => sum + count, 0),
    );
  });

  it('says what became of each message', () => {
    expectWhole(recording);
    const fates = new Set(events.flatMap((event) => (event.on === 'say' ? [event.fate] : [])));
    expect([...fates]).toEqual(expect.arrayContaining(['arrives', 'is lost', 'arrives twice']));
  });

  it('has what the plan does as steps, and what is cut is mended', () => {
    const steps = events.flatMap((event) => (event.on === 'step' ? [event] : []));
    const pairs = (key: 'cut' | 'mended') =>
      steps.flatMap((step) => (step[key] ?? []).map((pair) => pair.join(' ')));
    const nodes = (key: 'stopped' | 'started') => steps.flatMap((step) => step[key] ?? []);
    expect(pairs('cut').length).toBeGreaterThan(0);
    expect(pairs('mended').toSorted()).toEqual(pairs('cut').toSorted());
    expect(nodes('stopped').length).toBeGreaterThan(1);
    expect(new Set(nodes('started'))).toEqual(new Set(nodes('stopped')));
  });

  it('stops no node that is down, and starts none that runs', () => {
    const down = new Set<string>();
    for (const event of events) {
      if (event.on !== 'step') continue;
      for (const name of event.stopped ?? []) {
        expect(down).not.toContain(name);
        down.add(name);
      }
      for (const name of event.started ?? []) expect(down.delete(name)).toBe(true);
    }
  });

  it('has a step of its own for each payment', () => {
    for (const [place, event] of events.entries()) {
      if (event.on !== 'write') continue;
      expect(events[place - 1]).toMatchObject({
        on: 'step',
        words: expect.stringMatching(`^${event.node} owes n\\d \\d+\\.\\d\\d hours more$`),
      });
    }
  });

  it('shows its end where it is too long, with what the nodes held before', () => {
    const part = fitting(recording, 600);
    expect(part.events.length).toBeLessThanOrEqual(600);
    expect(part.title).toMatch(/^A run, the last \d+\.\d s of \d+\.\d s$/);
    expectWhole(part);
    const endOf = (given: Recording) =>
      momentsOf(given)
        .moments.at(-1)!
        .nodes.map(({ rows, cutFrom, runs }) => ({
          rows: rows.toSorted((left, right) => (left.author < right.author ? -1 : 1)),
          cutFrom,
          runs,
        }));
    expect(endOf(part)).toEqual(endOf(recording));
  });

  it('says that the run goes on where only its beginning is shown', () => {
    const { title, held } = fitting(recording, 200);
    expect(title).toMatch(/^A run, the first /);
    expect(held).toMatch(/^the picture ends after \d+\.\d s, and the run goes on for \d+\.\d s$/);
  });
});

it('names the entry that a planted fault keeps from a node, and finds the moment', async () => {
  const { recording } = await record({ ...trial, canary: 'clock-dedupe' });
  const { finding } = recording;
  expect(finding?.headline).toMatch(/^n1 never takes n\d#\d+$/);
  const { moments, bad } = momentsOf(recording);
  expect(moments[bad!]!.words).toMatch(/\bn1 does not keep /);
});

it('says what the node did before it names the law', async () => {
  const { recording } = await record({ ...trial, canary: 'mint' });
  expect(recording.finding).toMatchObject({
    headline: 'the balances on n1 add up to 0.01 hours',
    because: 'broken law: on every node, all balances must add up to zero',
  });
});

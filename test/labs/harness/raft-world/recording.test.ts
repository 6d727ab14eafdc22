/** What a picture shows of a run of Raft is what happened in it. */
import { describe, expect, it } from 'vitest';
import { play } from '#labs/harness/raft-world/play.ts';
import { recordingOf } from '#labs/harness/raft-world/recording.ts';
import { turnsOf } from '#labs/harness/raft-world/turns.ts';
import { drawSchedules } from '#labs/lab-15-replicated-log/checks/nemesis.ts';
import { scene } from '#labs/lab-15-replicated-log/checks/scenes.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';
import { create as service } from '#reference/layers/raft/service.ts';
import { mermaidOf } from '#reference/picture/mermaid.ts';
import { momentAt, momentsOf } from '#reference/picture/moments.ts';
import { layoutOf } from '#reference/picture/page/layout.ts';
import { blocksOf } from '#reference/picture/page/replicas/blocks.ts';
import { callsOf } from '#reference/picture/page/replicas/calls.ts';
import { stagesOf } from '#reference/picture/page/replicas/stages.ts';
import { textOf } from '#reference/picture/text.ts';
import { createRandom } from '#reference/sim/random.ts';

const reference = () => ({ raft, service });
const recorded = (steps, begin = 3) => ({
  ...recordingOf(play(scene(begin, steps), reference)),
  title: '',
});
const SIZES = { widthPx: 360, notePx: 0, buttonsPx: 0 };

describe('the moments', () => {
  it('have the state of every server after every turn, and an arrow for each message that changes one', () => {
    const nemesis = { runs: 8, load: 'clients', restarts: true, echoes: true, goal: 'answers' };
    for (const schedule of drawSchedules(createRandom('pictures'), nemesis)) {
      const run = play(schedule, reference);
      const all = momentsOf({ ...recordingOf(run), title: '' });
      const turns = turnsOf(run).filter(({ before, after }) => before !== after);
      const places = turns.map(({ place }) => momentAt(all.moments, place));
      expect(places.map((at) => all.moments[at].nodes.map(({ replica }) => replica))).toEqual(
        turns.map(({ cluster }) => Object.values(cluster)),
      );
      const ends = layoutOf(all, SIZES).arrows.flatMap((arrow) =>
        arrow.ends.map(({ moment }) => moment),
      );
      expect(places.filter((at, place) => turns[place].received && !ends.includes(at))).toEqual([]);
    }
  });

  it.each(['', 'stop s3, ', 'split s3, '])('fold heartbeats that repeat: %swait', (fault) => {
    const [short, long] = [0.2, 0.4].map(
      (seconds) => momentsOf(recorded(`timeout s1, ${fault}wait ${seconds}`)).moments,
    );
    expect(long).toHaveLength(short.length);
    expect(long.at(-2).words).toBe('The same messages again, and nothing changes.');
  });

  it('fold no message that waits for a decision', () => {
    const { arrows } = layoutOf(momentsOf(recorded('timeout s1, hold, wait 0.3')), SIZES);
    expect(arrows.filter(({ ends }) => ends[0].as === 'waits')).toHaveLength(6);
  });

  it('show a lost message as lost, although a copy of it arrives', () => {
    const { arrows } = layoutOf(momentsOf(recorded('split s1, timeout s1, copy s1 s2')), SIZES);
    expect(arrows[0].ends).toMatchObject([{ as: 'lost' }, { as: 'arrives', isCopy: true }]);
  });

  it('replace a partition by the next one', () => {
    const { nodes } = momentsOf(recorded('split s1, split s3')).moments.at(-1);
    expect(nodes.map(({ cutFrom }) => cutFrom)).toEqual([['s3'], ['s3'], ['s1', 's2']]);
  });

  it.each([
    ['stop s2, timeout s1', 's2 is stopped, and the message is lost.'],
    ['pay ann ben 3 at s1, read ann at s2', 'Client ann asks s2 again.'],
    ['timeout s1, pay ann ben 3 at s1', 'ann gets the answer from s1: -3.'],
  ])('say of "%s": %s', (steps, sentence) => {
    expect(textOf(recorded(steps))).toContain(sentence);
  });

  it('give a client a lane in a diagram', () => {
    expect(mermaidOf(recorded('timeout s1, read ben at s1'))).toMatch(
      /p4 as ben\n[^]*p4->>p1[^]*p1->>p4/,
    );
  });
});

describe('the overview', () => {
  it('has a stage for stored logs and for each step that changes a log', () => {
    const wordsOf = (recording) => stagesOf(momentsOf(recording)).map(({ words }) => words);
    expect(wordsOf(recorded('timeout s1'))).toEqual([]);
    expect(wordsOf(recorded('timeout s1, split s3, propose s1', [[1], [], []]))).toEqual([
      'At the beginning',
      's1 wins term 2',
      's1 gets a command',
    ]);
  });

  it('joins a long row of entries, but never committed ones with others', () => {
    const log = [...Array(7).fill('1:x#1'), '2:x#2'];
    expect(blocksOf({ log, commitIndex: 5 }).map(Object.values)).toEqual([
      [1, 5, 1, true],
      [6, 1, 1, false],
      [7, 1, 1, false],
      [8, 1, 2, false],
    ]);
  });

  it('has a bar from the first attempt to the answer, and an open one without an answer', () => {
    const calls = callsOf(
      recorded('timeout s1, lose s1 ann, pay ann ben 3 at s1, read ben at s2, retry ann at s1'),
    );
    expect(calls.map(({ text, from, response }) => [text, from, response])).toEqual([
      ['ann: pay ben 3', 0, { text: '-3', to: 2, isWrong: false }],
      ['ben: read', 1, undefined],
    ]);
  });
});

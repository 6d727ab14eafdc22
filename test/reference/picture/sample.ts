/** A short recorded run in which names and texts have a meaning for whoever reads them carelessly. */
import type { Recording } from '#reference/picture/recording.ts';

const nothing = { entries: [], ids: [] };

export const sample: Recording = {
  format: 'run/1',
  title: 'Simulator, <b>seed</b> 1; #2',
  names: ['end', 'a;b', 'p->>q'],
  written: { 'end#1': { author: 'end', sequence: 1, links: [] } },
  events: [
    { atMs: 0, on: 'step', step: 'write end' },
    { atMs: 0, on: 'write', node: 'end', entry: 'end#1' },
    { atMs: 0, on: 'store', node: 'end', entry: 'end#1' },
    { atMs: 0, on: 'deliver', node: 'end', entry: 'end#1' },
    {
      atMs: 0,
      on: 'say',
      node: 'end',
      to: 'a;b',
      said: { ...nothing, type: 'announce', entries: ['end#1'] },
      fate: 'is lost',
    },
    {
      atMs: 0,
      on: 'say',
      node: 'end',
      to: 'p->>q',
      said: { ...nothing, type: 'announce', entries: ['end#1'] },
      fate: 'comes late',
    },
    { atMs: 500, on: 'hear', node: 'p->>q', of: 5 },
    { atMs: 500, on: 'store', node: 'p->>q', entry: 'end#1' },
    { atMs: 500, on: 'deliver', node: 'p->>q', entry: 'end#1' },
    { atMs: 600, on: 'print', node: 'a;b', text: 'end\nNote over p1: <img src=x> \u001b[31m %%' },
  ],
  endMs: 2_000,
  finding: {
    headline: 'end#1 never reaches a;b',
    about: { node: 'a;b', entry: 'end#1', event: 4 },
  },
};

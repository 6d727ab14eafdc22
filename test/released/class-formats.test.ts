/** Version 1 of the class file, the grade report and the recorded run, as the releases wrote them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readClassFile } from '#labs/harness/context/class-file.ts';
import { readGrade } from '#labs/harness/class/document.ts';
import { mermaidOf } from '#reference/picture/mermaid.ts';
import type { Recording } from '#reference/picture/recording.ts';
import { textOf } from '#reference/picture/text.ts';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED, releasesWith, storedJson } from '#test/support/released.ts';
import { unpack } from './archive.ts';

describe.each(releasesWith('course.tgz'))('of %s', (version) => {
  const folder = temporary();
  unpack(join(RELEASED, version, 'course.tgz'), folder);
  const course = join(folder, 'course');

  it('the class file is read whole', () => {
    const written: unknown = JSON.parse(readFileSync(join(course, 'class.json'), 'utf8'));
    expect(readClassFile(course)).toEqual(written);
  });

  it('the grade report is read whole', () => {
    const text = readFileSync(join(course, 'reports/grade.json'), 'utf8');
    expect(readGrade(text)).toEqual(JSON.parse(text));
  });
});

it('the recorded run is shown with its entries and messages', () => {
  const run = storedJson<Recording>('ca7307d', 'run.json.gz');
  expect(new Set(textOf(run).match(/n\d#\d/g))).toEqual(new Set(['n1#1', 'n1#2', 'n1#3', 'n2#1']));
  // The run has 11 announcements. Each is an arrow that names its entry.
  expect(mermaidOf(run).match(/^ +p\d-\S+p\d: announces/gm)).toHaveLength(11);
});

/** `npm run renew`: runs the tests that compare a recorded text with the code, and lets them write that text. */
import { readdirSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import config from '../../../vitest.config.ts';
import { textOf } from '../text.ts';
import { startingWith } from './order.ts';

const RECORDS = /\b(?:expectRecorded|hasTables|describeMatrix|toMatch\w*Snapshot)\(/;

const files = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .map((name) => `test/${name.replaceAll('\\', '/')}`)
  .filter((file) => file.endsWith('.test.ts') && RECORDS.test(textOf(file)));

/** Other tests read what these write: the lists of metrics, and the grader's feedback. */
const first = files.filter((file) => /\/(?:registries|matrix)\./.test(file)).sort();

export default defineConfig({
  ...config,
  test: {
    ...config.test,
    projects: undefined,
    include: files,
    update: true,
    // Several tests write the same page.
    fileParallelism: false,
    sequence: { sequencer: startingWith(first) },
  },
});

/** The page file of a run, without a browser: what it carries and what it forbids. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { bundlePage, documentOf, PAGE } from '#reference/picture/document.ts';
import type { Recording, Take } from '#reference/picture/recording.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const NAUGHTY = '</title></script><script>window.hacked=1</script>';

const recording: Recording = {
  format: 'run/1',
  title: 'Lab 07, check 07.6',
  names: ['ann', 'ben'],
  written: {},
  events: [{ atMs: 0, on: 'print', node: 'ann', text: NAUGHTY }],
  endMs: 0,
};

const smallBundle = async () => {
  const entry = join(temporary(), 'main.ts');
  writeFileSync(join(entry, '../main.css'), 'div::before { content: "</style>" }');
  writeFileSync(
    entry,
    `import './main.css';
    const text: string = '</script>';
    document.getElementById('page')!.textContent = text;`,
  );
  return bundlePage(entry);
};

const one = (html: string, pattern: RegExp): string => {
  const found = [...html.matchAll(pattern)];
  expect(found).toHaveLength(1);
  return found[0]![1]!;
};

it('carries the recordings, one script and one style, and permits only these two', async () => {
  const takes: readonly Take[] = [{ label: 'Your code', recording }];
  const html = await documentOf(await smallBundle(), takes);
  const data = one(html, /<script type="text\/plain" id="takes">(.*?)<\/script>/g);
  expect(JSON.parse(inflateRawSync(Buffer.from(data, 'base64')).toString())).toEqual(takes);

  const policy = one(html, /http-equiv="Content-Security-Policy" content="(.*?)"/g);
  const hashOf = (text: string) => createHash('sha256').update(text).digest('base64');
  const script = one(html, /<script>(.*?)<\/script>/gs);
  const style = one(html, /<style>(.*?)<\/style>/gs);
  expect(script).toContain('textContent');
  expect(style).toContain('content:');
  expect(policy.split('; ')).toEqual([
    "default-src 'none'",
    `script-src 'sha256-${hashOf(script)}'`,
    `style-src 'sha256-${hashOf(style)}'`,
    "base-uri 'none'",
    "form-action 'none'",
  ]);
  expect(html).not.toContain('window.hacked');
});

it('has the fault as its title, as text', async () => {
  const finding = { headline: NAUGHTY };
  const takes = [{ label: 'Your code', recording: { ...recording, finding } }];
  const html = await documentOf({ script: '', style: '' }, takes);
  const title = one(html, /<title>(.*?)<\/title>/gs);
  expect(title).not.toMatch(/[<>"']/);
  expect(title.replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(Number(code)))).toBe(
    NAUGHTY,
  );
  expect(one(html, /<h1>(.*?)<\/h1>/gs)).toBe(title);
  expect(html).toContain('save this file and open it in a current browser');
  expect(PAGE.matches(Buffer.from(html))).toBe(true);
  expect(PAGE.matches(Buffer.from('<!doctype html>\n<title>Mine</title>'))).toBe(false);
});

/** The settings for editors, and the way from an open file to its lab. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { withLabOfFile } from '#labs/harness/commands/open-file.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { CLONE, editorFilesOf } from '#labs/harness/course/editor-files.ts';
import { remoteLines } from '#labs/harness/play/opening.ts';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';
import { linkFolder } from '#test/support/systems.ts';
import { textOf } from '#test/support/text.ts';

afterAll(cleanUp);

const mine = join(temporary(), 'my labs');
const places = placesFor({ MURMURATION_LABS: mine });
mkdirSync(join(mine, 'lab-02-frames/helpers'), { recursive: true });

it.each(Object.entries(editorFilesOf(CLONE)))('%s equals its source', (file, value) => {
  expect(JSON.parse(textOf(file))).toEqual(value);
});

it('finds the lab of a path, also through a symbolic link', (context) => {
  const link = join(temporary(), 'link');
  linkFolder(mine, link, context);
  for (const folder of [mine, link]) {
    const typed = ['debug', join(folder, 'lab-02-frames/helpers'), 'json'];
    expect(withLabOfFile(typed, places)).toEqual(['debug', '02', 'json']);
  }
});

it('changes no other words', () => {
  for (const typed of [['debug'], ['debug', '07.4'], ['of', mine, '02', 'debug']]) {
    expect(withLabOfFile(typed, places)).toEqual(typed);
  }
});

it.each([
  ['README.md', /README\.md is in none of your lab folders\. Open a file in .*lab-02-frames/],
  ['labs/lab-01-content-address/stub/content.ts', /Type "npm run lab 01", open .*my labs\/lab-01/],
])('names the folder to open in place of %s', (file, advice) => {
  expect(() => withLabOfFile(['debug', join(ROOT, file)], places)).toThrow(advice);
});

it('`play` names the forwarded address in a container, and no ssh command', () => {
  const address = 'http://127.0.0.1:4100/#token';
  const editor = { TERM_PROGRAM: 'vscode' };
  const codespace = {
    ...editor,
    CODESPACE_NAME: 'ann',
    GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'example.org',
  };
  expect(remoteLines(address, codespace).join()).toContain('https://ann-4100.example.org/#token');
  expect(remoteLines(address, editor).join()).toContain('VS Code forwards its port');
});

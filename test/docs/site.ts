/** The site as files, without the parts that need typedoc or mermaid-cli. */
import { expect } from 'vitest';
import { writeFiles } from '#labs/harness/book/book.ts';
import type { Page } from '#labs/harness/book/contents.ts';
import { temporary } from '#test/support/command.ts';
import { makeSite } from '../../.docs/site.ts';

/** Returns its folder. */
export const writtenSite = async (api: readonly Page[] = []): Promise<string> => {
  const { files, broken } = await makeSite(api);
  expect(broken).toEqual([]);
  const folder = temporary();
  writeFiles(folder, files);
  return folder;
};

/** The site as files, without the parts that need typedoc or mermaid-cli. */
import { expect } from 'vitest';
import { writeFiles } from '#labs/harness/book/book.ts';
import { shared } from '#test/support/shared.ts';
import { makeSite } from '../../.docs/site.ts';

/** A page of the API, for the search: no name can match "Bloom filter" better than this one. */
export const API = {
  path: 'bloom.md',
  url: 'api/bloom.html',
  title: 'Bloom filter',
  text: '# Bloom filter',
};

/** Returns its folder, which all test files share. */
export const writtenSite = (): Promise<string> =>
  shared('site', async (folder) => {
    const { files, broken } = await makeSite([API]);
    expect(broken).toEqual([]);
    writeFiles(folder, files);
    return folder;
  });

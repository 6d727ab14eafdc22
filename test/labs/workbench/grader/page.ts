/** A page in Chromium that grades labs. It is opened as a file, and has no network. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import type { Lab } from '#labs/catalog.ts';
import type { Verdict } from '#labs/harness/verdict/verdict.ts';
import { openPage } from '#test/support/browser.ts';
import { ROOT, temporary, until } from '#test/support/command.ts';
import { buildAssets, ESBUILD_WASM, POLICY } from '#labs/workbench/grader/build.ts';
import type { GradeJob } from '#labs/workbench/grader/protocol.ts';

export const openGradingPage = async (policy = POLICY) => {
  const folder = temporary();
  buildSync({
    entryPoints: [join(ROOT, 'labs/workbench/grader/client.ts')],
    bundle: true,
    globalName: 'client',
    outfile: join(folder, 'client.js'),
  });
  writeFileSync(
    join(folder, 'index.html'),
    `<meta http-equiv="Content-Security-Policy" content="${policy}">
    <script src="client.js"></script>
    <script>
      const text = atob('${readFileSync(ESBUILD_WASM, 'base64')}');
      const bytes = new Uint8Array(text.length).map((_, index) => text.charCodeAt(index));
      var grader, wasm = WebAssembly.compile(bytes);
    </script>`,
  );
  const page = await openPage(pathToFileURL(join(folder, 'index.html')).href, { offline: true });
  await until('the page to load', () => page.evaluate('window.wasm && true'));

  let opened: Lab | undefined;
  return {
    ...page,
    /** The page keeps the ids of the checks that were reported early in `reported`. */
    async grade(lab: Lab, job: GradeJob): Promise<Verdict> {
      if (opened !== lab) {
        opened = lab;
        await page.evaluate(`wasm.then((module) => {
          grader?.close();
          grader = client.openGrader(${JSON.stringify(await buildAssets(lab))}, module);
        })`);
      }
      const answer = await page.evaluate<Verdict | string>(
        `reported = []; grader.call('grade', ${JSON.stringify(job)}, ({ id }) => reported.push(id)).catch(String)`,
      );
      if (typeof answer === 'string') throw new Error(answer);
      return answer;
    },
  };
};

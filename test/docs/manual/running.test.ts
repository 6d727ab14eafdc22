/** The page on running a node agrees with the code. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { RESTARTS } from '#reference/daemon/components.ts';
import { LAG_MS_MIN } from '#reference/node/delivery/lags.ts';
import { CLOCKS_DIFFER_MS_MAX } from '#reference/node/peers/clocks.ts';
import { EXCHANGE_MS } from '#reference/operations/comparison/method.ts';
import { CERTIFICATE_MS_MAX } from '#reference/host/transport/webtransport/certificate.ts';
import { WEBTRANSPORT_SETTINGS } from '#reference/host/transport/webtransport/settings.ts';
import { ROOT } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { namesUnder, pageOf } from './page.ts';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

const page = pageOf('running').replace(/\s+/g, ' ');

it.each([
  `The wait is ${RESTARTS.restMsMin} ms, and doubles up to ${RESTARTS.restMsMax / 1_000} s`,
  `${RESTARTS.restartsMax + 1} times in ${RESTARTS.windowMs / MINUTE_MS} minutes`,
  `valid for ${CERTIFICATE_MS_MAX / DAY_MS} days`,
  `renews it ${WEBTRANSPORT_SETTINGS.renewBeforeMs / DAY_MS} days before`,
  `clocks by more than ${CLOCKS_DIFFER_MS_MAX / MINUTE_MS} minutes`,
  `exchanges records for up to ${EXCHANGE_MS / 1_000} s`,
  `have differed from yours for ${LAG_MS_MIN / 1_000} s`,
])('says "%s"', (words) => {
  expect(page).toContain(words);
});

it('names the components in their order', () => {
  const source = textOf('reference/daemon/components.ts');
  const names = source.match(/(?<=createComponent\(\{\s+name: ')\w+/g)?.join(', ');
  expect(page).toContain(`in reverse: ${names}.`);
});

it('quotes what the node prints about nodes that do not link', () => {
  const source = textOf('reference/operations/network/link-reports.ts');
  const quoted = namesUnder('running', 'Nodes that do not link');
  expect(quoted).toHaveLength(5);
  expect(quoted.filter((words) => !source.includes(words))).toEqual([]);
});

it('starts a service with files that are there', () => {
  const files = page.match(/(?<=\/)reference\/\S+\.(?:mjs|ts)(?= )/g) ?? [];
  expect(files).toHaveLength(3);
  expect(files.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});

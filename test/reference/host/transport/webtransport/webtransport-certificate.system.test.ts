/** The certificate in a node's directory: whatever became of it, the node starts and its owner is told. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { homeAt } from '#reference/daemon/home/home.ts';
import { openTransport } from '#reference/daemon/transports.ts';
import { makeCertificate } from '#reference/host/transport/webtransport/certificate.ts';
import { until } from '../quic/quic-pair.ts';
import { cleanUp, cleanups } from './webtransport-pair.ts';

afterAll(cleanUp);

const DAY_MS = 86_400_000;
const of = (days: number, startsAt = Date.now()): string =>
  makeCertificate(startsAt, days * DAY_MS).pem;
const partOf = (pem: string, name: string): string =>
  new RegExp(`-----BEGIN ${name}-----[^]*?-----END ${name}-----\n`).exec(pem)?.[0] ?? '';

/** An empty data directory. */
const folder = (): string => {
  const directory = mkdtempSync(join(tmpdir(), 'murmuration-test-'));
  cleanups.push(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
};

/** One start of a node in this directory: the hash in its address, and what its owner is told. */
const start = async (directory: string) => {
  const told: string[] = [];
  const transport = await openTransport({
    kind: 'webtransport',
    home: homeAt(directory),
    seed: randomBytes(32),
    inboundLinksMax: 1,
    warned: (event, reason) => void told.push(`${event}: ${reason}`),
  });
  const { address } = await transport.listen('127.0.0.1:0', () => undefined);
  await transport.close();
  return { hash: address.split('/')[1] ?? '', told };
};
const isKept = (directory: string, before?: string) => (): boolean =>
  readdirSync(directory).includes('certificate.pem') &&
  readFileSync(join(directory, 'certificate.pem'), 'utf8') !== before;

describe('certificate.pem', () => {
  it('is made at the first start and used again, and nobody is told', async () => {
    const directory = folder();
    const first = await start(directory);
    await until(isKept(directory), 'the certificate to be written');
    expect(await start(directory)).toEqual(first);
    expect(first.told).toEqual([]);
  });

  const whole = of(14);
  const damages: readonly (readonly [string, string, RegExp])[] = [
    ['is empty', '', /it is empty/],
    ['is cut', whole.slice(0, 300), /no whole certificate/],
    ['is something else', 'hello', /no whole certificate/],
    ['has no key', partOf(whole, 'CERTIFICATE'), /private key is missing or does not fit/],
    ['has half a key', whole.slice(0, -60), /private key is missing or does not fit/],
    [
      'has the key of another one',
      partOf(whole, 'CERTIFICATE') + partOf(of(14), 'PRIVATE KEY'),
      /private key is missing or does not fit/,
    ],
    ['lasts too long', of(400), /more than 14 days/],
  ];
  it.each(damages)('that %s is put aside, and a new one made', async (_name, damaged, why) => {
    const directory = folder();
    writeFileSync(join(directory, 'certificate.pem'), damaged);
    const { hash, told } = await start(directory);
    expect(told).toEqual([expect.stringMatching(why)]);
    expect(told[0]).toMatch(/^certificate_changed: .*certificate\.pem\.damaged.*older addresses/);
    expect(told[0]).toContain(`/${hash}`);
    expect(readFileSync(join(directory, 'certificate.pem.damaged'), 'utf8')).toBe(damaged);
    await until(isKept(directory), 'the new certificate to be written');
    expect(await start(directory)).toEqual({ hash, told: [] });
  });

  it('that has expired is renewed, and its owner is told the new address', async () => {
    const directory = folder();
    const old = of(14, Date.now() - 20 * DAY_MS);
    writeFileSync(join(directory, 'certificate.pem'), old);
    const { hash, told } = await start(directory);
    expect(told).toEqual([expect.stringMatching(/^certificate_changed: .*valid until/)]);
    expect(told[0]).toContain(`/${hash}`);
    await until(isKept(directory, old), 'the new certificate to be written');
  });

  it('that cannot be read is left alone, and the address changes with each start', async () => {
    const directory = folder();
    mkdirSync(join(directory, 'certificate.pem'));
    const [first, second] = [await start(directory), await start(directory)];
    expect(first.told).toEqual([
      expect.stringMatching(/^certificate_not_kept: .*certificate\.pem cannot be read.*each start/),
    ]);
    expect(second.hash).not.toBe(first.hash);
    expect(readdirSync(directory)).toEqual(['certificate.pem']);
  });

  it('that cannot be written does not keep the node from starting', async () => {
    const { told } = await start(join(folder(), 'gone'));
    await until(() => told.length > 0, 'the owner to be told');
    expect(told).toEqual([
      expect.stringMatching(/^certificate_not_kept: .*cannot be written \(ENOENT.*each start/),
    ]);
  });
});

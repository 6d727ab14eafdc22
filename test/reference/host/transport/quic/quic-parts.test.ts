import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  addressOfMultiaddr,
  formatAddress,
  parseAddress,
} from '#reference/host/transport/address.ts';
import {
  privateKeyProto,
  provenKey,
  publicKeyOf,
} from '#reference/host/transport/quic/identity.ts';
import { loadNative, type Platform } from '#reference/host/transport/quic/native.ts';
import { CHUNK_BYTES, createOutbox } from '#reference/host/transport/outbox.ts';
import { bindFault } from '#reference/host/transport/parts.ts';
import { createQuicTransport } from '#reference/host/transport/quic/quic.ts';
import { ROOT } from '#start/built.mjs';
import { didOf } from './quic-pair.ts';

/** The seed and the key from RFC 8032 section 7.1, test 1. */
const SEED = Buffer.from('9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60', 'hex');
const KEY = Buffer.from('d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a', 'hex');

describe('the native layer', () => {
  const LINUX = { os: 'linux', cpu: 'x64', libc: 'gnu' } as const;
  const MAC = { os: 'darwin', cpu: 'arm64', libc: undefined } as const;
  const WINDOWS = { os: 'win32', cpu: 'x64', libc: undefined } as const;
  const readJson = (name: string) => JSON.parse(readFileSync(join(ROOT, name), 'utf8'));

  /** What a user reads if loading fails with this error. */
  const problemOn = (platform: Platform, fields: object): string => {
    try {
      loadNative(platform, () => {
        throw Object.assign(new Error('no'), fields);
      });
    } catch (error) {
      expect(error).toMatchObject({ code: 'transport_unavailable' });
      return (error as Error).message;
    }
    throw new Error('it has loaded');
  };

  it.each([
    [LINUX, 'linux-x64-gnu'],
    [{ os: 'linux', cpu: 'arm64', libc: 'musl' }, 'linux-arm64-musl'],
    [MAC, 'darwin-arm64'],
    [WINDOWS, 'win32-x64-msvc'],
  ] as const)('is looked for by platform, and named where it is missing: %j', (platform, build) => {
    const name = `@chainsafe/libp2p-quic-${build}`;
    const asked: string[] = [];
    loadNative(platform, (each) => asked.push(each));
    expect(asked).toEqual([name]);
    const version = readJson('package.json').optionalDependencies[name];
    const problem = problemOn(platform, { code: 'MODULE_NOT_FOUND' });
    expect(problem).toContain(`npm install --no-save ${name}@${version}`);
  });

  it('is locked with its checksum for every platform, as all other packages are', () => {
    const { '': _, ...locked } = readJson('package-lock.json').packages;
    for (const [name, version] of Object.entries(readJson('package.json').optionalDependencies)) {
      expect(locked[`node_modules/${name}`]).toMatchObject({ version });
    }
    expect(Object.keys(locked).filter((name) => !locked[name].integrity)).toEqual([]);
  });

  const [NO_LIBRARY, NO_FILE] = [
    { code: 'ERR_DLOPEN_FAILED' },
    { code: 'MODULE_NOT_FOUND', path: 'p' },
  ];
  const ADVICE = ['glibc 2.30', 'Visual C++', 'x64 build', 'npm ci', 'There are binaries'];

  it.each([
    [LINUX, { ...NO_LIBRARY, message: "version `GLIBC_2.30' not found" }, ['glibc 2.30']],
    [LINUX, { ...NO_LIBRARY, message: 'file too short' }, ['npm ci']],
    [MAC, NO_LIBRARY, ['npm ci']],
    [WINDOWS, NO_LIBRARY, ['Visual C++']],
    [WINDOWS, NO_FILE, ['npm ci']],
    [{ ...WINDOWS, cpu: 'arm64' }, {}, ['x64 build', 'npm ci']],
    [{ ...MAC, os: 'freebsd' }, {}, ['There are binaries']],
  ])('gets only the advice that helps on %j after %j', (platform, error, advice) => {
    const problem = problemOn(platform, error);
    expect(ADVICE.filter((words) => problem.includes(words))).toEqual(advice);
  });
});

it.each([
  'listen EACCES: permission denied 127.0.0.1:80',
  'Permission denied (os error 13)',
  'An attempt was made to access a socket in a way forbidden [...] (os error 10013)',
])('a port that this user may not open is named with what to choose: %s', (message) => {
  expect(bindFault('127.0.0.1:80', new Error(message))).toMatchObject({
    code: 'settings_invalid',
    message: expect.stringMatching(/127\.0\.0\.1:80: .* above 1023, or 0/),
  });
});

describe('identity', () => {
  it('knows the public key of a seed', () => {
    expect(Buffer.from(publicKeyOf(SEED))).toEqual(KEY);
    expect(Buffer.from(privateKeyProto(SEED))).toEqual(
      Buffer.concat([Buffer.from('08011240', 'hex'), SEED, KEY]),
    );
  });

  it('refuses a seed of another length', () => {
    expect(() => createQuicTransport({ seed: randomBytes(31), didOf })).toThrow(
      expect.objectContaining({ code: 'settings_invalid' }),
    );
  });

  it('reads the key out of a peer id', () => {
    const peerId = '12D3KooWQK1vnTCYUZfLZ2zfEyTYqFsRbFcLhFXSNaC1KwUGqgbJ';
    expect(provenKey(`/ip4/127.0.0.1/udp/1/quic-v1/p2p/${peerId}`)).toHaveLength(32);
  });

  it.each([
    '',
    '/ip4/127.0.0.1/udp/1/quic-v1',
    '/p2p/',
    '/p2p/QmYyQSo1c1Ym7orWxLYvCrM2EmxFTANf8wXmmE7DWjhx5N',
    '/p2p/0OIl',
    '/p2p/111111',
    `/p2p/${'z'.repeat(52)}`,
    `/p2p/1${'z'.repeat(100_000)}`,
  ])('reads no key out of %j', (multiaddr) => {
    expect(provenKey(multiaddr)).toBeUndefined();
  });
});

describe('addresses', () => {
  it.each([
    `127.0.0.1:7001/${'h'.repeat(43)}`,
    '127.0.0.1:7001',
    '[::1]:7001',
    'localhost:0',
    'a.example:65535',
  ])('%s is itself after reading and writing', (text) => {
    const parsed = parseAddress(text);
    expect(parsed && formatAddress(parsed)).toBe(text);
  });

  it.each(['', ':1', 'a', 'a:', 'a:65536', 'a:1:2', '::1:2', '[x]:1', 'a b:1', 'a:-1', 'a:1\n'])(
    '%j is none',
    (text) => {
      expect(parseAddress(text)).toBeUndefined();
    },
  );

  it('come out of multiaddrs', () => {
    expect(addressOfMultiaddr('/ip4/10.0.0.1/udp/7/quic-v1/p2p/x')).toBe('10.0.0.1:7');
    expect(addressOfMultiaddr('/ip6/::1/udp/7/quic-v1')).toBe('[::1]:7');
  });
});

describe('the outbox', () => {
  it('gives back what was pushed, in order, in chunks, and counts every byte', async () => {
    const sizes = fc.array(fc.integer({ min: 0, max: 3 * CHUNK_BYTES }), { maxLength: 12 });
    await fc.assert(
      fc.property(sizes, fc.integer({ min: 1, max: 300_000 }), (lengths, unsentBytesMax) => {
        const outbox = createOutbox(unsentBytesMax);
        const pushed: Uint8Array[] = [];
        const taken: Uint8Array[] = [];
        const takeOne = (): boolean => {
          const bytes = outbox.take();
          if (bytes === undefined) return false;
          // The bytes are copied, because the outbox uses the chunk again.
          taken.push(new Uint8Array(bytes));
          outbox.written();
          return true;
        };
        let unsent = 0;
        for (const [index, length] of lengths.entries()) {
          const frame = new Uint8Array(length).fill(index + 1);
          const fits = unsent === 0 || unsent + length <= unsentBytesMax;
          expect(outbox.push(frame)).toBe(fits);
          if (fits) pushed.push(frame);
          if (index % 2 === 0) takeOne();
          unsent = Buffer.concat(pushed).length - Buffer.concat(taken).length;
          expect(outbox.unsentBytes).toBe(unsent);
        }
        while (takeOne());
        expect(Buffer.concat(taken).equals(Buffer.concat(pushed))).toBe(true);
        expect(Math.max(0, ...taken.map(({ length }) => length))).toBeLessThanOrEqual(CHUNK_BYTES);
        expect(outbox.unsentBytes).toBe(0);
      }),
      { numRuns: 50 },
    );
  });

  it('never writes into bytes that are under way', () => {
    const outbox = createOutbox(1_000);
    outbox.push(new Uint8Array(10).fill(1));
    const underWay = outbox.take();
    outbox.push(new Uint8Array(10).fill(2));
    expect(underWay).toEqual(Buffer.alloc(10, 1));
    outbox.written();
    expect(outbox.take()).toEqual(Buffer.alloc(10, 2));
  });
});

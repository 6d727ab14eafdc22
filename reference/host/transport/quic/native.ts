/**
 * Loads the native QUIC layer from the package for this platform, and declares its types.
 *
 * `@chainsafe/libp2p-quic` hides its native binding behind `exports`, so this file loads the platform package itself,
 * which npm installs as an optional dependency. The binding is quinn (QUIC version 1) with rustls (TLS 1.3) and the
 * libp2p certificate, so each side proves its Ed25519 key in the handshake. The package has no types. Those below
 * follow its public source, and were tried on `VERSION`.
 *
 * Its errors have a message and no code. `write` resolves when the bytes are buffered, not when they have arrived. An
 * abort discards the buffered bytes (in one measurement, 10 kB of 500 kB arrived).
 */
import { createRequire } from 'node:module';
import { Fault, messageOf } from '#contracts/faults.ts';
import { otherPlatformAdvice } from '#start/system-errors.mjs';
import { INCLUDE, REINSTALL } from '#start/typed-in-clone.mjs';
import type { ByteStream } from '../stream-link.ts';

export interface NativeConnection {
  /** Opens a stream. The peer learns of it only when its first byte arrives. */
  outboundStream(): Promise<ByteStream>;
  inboundStream(): Promise<ByteStream>;
  /** `/ip4/127.0.0.1/udp/7001/quic-v1/p2p/12D3Koo...`; the last part is proven by the handshake. */
  remoteMultiaddr(): string;
  closed(): Promise<void>;
  abort(): void;
  stats(): { readonly frameRxConnectionClose: number };
}

export interface NativeServer {
  /** The next connection whose handshake is complete. The binding runs many handshakes at the same time. */
  inboundConnection(): Promise<NativeConnection>;
  port(): number;
  abort(): Promise<void>;
}

export interface NativeClient {
  outboundConnection(ip: string, port: number): Promise<NativeConnection>;
  abort(): void;
}

/** All fields are required by the binding. */
export interface NativeConfig {
  readonly privateKeyProto: Uint8Array;
  readonly handshakeTimeout: number;
  readonly shutdownTimeout: number;
  readonly maxIdleTimeout: number;
  readonly keepAliveInterval: number;
  readonly maxConcurrentStreamLimit: number;
  readonly maxStreamData: number;
  readonly maxConnectionData: number;
  readonly receiveBufferSize: number;
  readonly sendBufferSize: number;
}

declare const configured: unique symbol;
/** A NativeConfig as the binding keeps it. */
export interface QuinnConfig {
  readonly [configured]: true;
}

export interface Native {
  readonly QuinnConfig: new (config: NativeConfig) => QuinnConfig;
  readonly Server: new (config: QuinnConfig, ip: string, port: number) => NativeServer;
  readonly Client: new (config: QuinnConfig, family: 0 | 1) => NativeClient;
}

/** What decides which package is needed. */
export interface Platform {
  readonly os: string;
  readonly cpu: string;
  /** The C library on Linux. Undefined on other systems. */
  readonly libc: 'gnu' | 'musl' | undefined;
}

const PACKAGE_PREFIX = '@chainsafe/libp2p-quic-';
/** The version of the platform packages. It must equal the one in package.json. */
const VERSION = '2.1.7';
/** The platforms for which package.json names a package. */
const BUILDS = [
  'darwin-arm64',
  'darwin-x64',
  'linux-arm64-gnu',
  'linux-arm64-musl',
  'linux-x64-gnu',
  'linux-x64-musl',
  'win32-x64-msvc',
];

/** Detects the C library: Node's report has the version of glibc, and does not mention musl. Costs about 5 ms, once. */
const libcHere = (): 'gnu' | 'musl' => {
  const report = process.report.getReport() as { header?: { glibcVersionRuntime?: string } };
  return report.header?.glibcVersionRuntime === undefined ? 'musl' : 'gnu';
};

const platformHere = (): Platform => ({
  os: process.platform,
  cpu: process.arch,
  libc: process.platform === 'linux' ? libcHere() : undefined,
});

const buildOf = (platform: Platform): string => {
  const abi = platform.os === 'win32' ? 'msvc' : platform.libc;
  return [platform.os, platform.cpu, abi].filter((part) => part !== undefined).join('-');
};

/** The package that has the binding for this machine, or for the one named. */
export const bindingName = (platform: Platform = platformHere()): string =>
  PACKAGE_PREFIX + buildOf(platform);

/** Why the package of a platform does not load, and what helps on that platform. */
const loadingProblem = (platform: Platform, error: unknown): string => {
  const name = bindingName(platform);
  const { code, path } = error as NodeJS.ErrnoException;
  // With a `path`, the package is there and its binary is not.
  if (code === 'MODULE_NOT_FOUND' && path === undefined) {
    return `The package for QUIC is not installed: type "npm install --no-save${INCLUDE} ${name}@${VERSION}".`;
  }
  const cause = messageOf(error).replaceAll(/\s+/g, ' ');
  const problem = `The package ${name} for QUIC does not load (${cause}).`;
  if (platform.os === 'win32' && code === 'ERR_DLOPEN_FAILED') {
    // Windows does not name the library that is missing. The binding imports VCRUNTIME140.dll.
    return `${problem} Install the Visual C++ Redistributable for x64 (https://learn.microsoft.com/cpp/windows/latest-supported-vc-redist).`;
  }
  return cause.includes('GLIBC_')
    ? `${problem} It needs glibc 2.30 or later, as in Debian 11 and Ubuntu 20.04.`
    : `${problem} To repair it, ${REINSTALL}.`;
};

/**
 * Loads the binding for this machine, or the one named. Throws the Fault `transport_unavailable`,
 * whose message says what to do, where there is none or it does not load.
 */
export const loadNative = (
  platform: Platform = platformHere(),
  load: (name: string) => unknown = createRequire(import.meta.url),
): Native => {
  const build = buildOf(platform);
  if (!BUILDS.includes(build)) {
    const problem = `QUIC has no binary for ${build}. ${otherPlatformAdvice(platform.os)}`;
    throw new Fault('transport_unavailable', problem);
  }
  try {
    return load(bindingName(platform)) as Native;
  } catch (error) {
    throw new Fault('transport_unavailable', loadingProblem(platform, error), { cause: error });
  }
};

/** Why this machine has no QUIC, and what to do; undefined if it has. */
export const quicProblem = (): string | undefined => {
  try {
    loadNative();
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
};

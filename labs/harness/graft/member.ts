/**
 * The process of a real node in which a learner's layers replace the reference's (a "graft"). An exception in one of
 * those layers ends the process, whose last log line reports where it was thrown.
 */
import { readFileSync } from 'node:fs';
import type { NodeLayers } from '#contracts/layers.ts';
import { startDaemon, untilStopped } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import type { TransportKind } from '#reference/daemon/transports.ts';
import { readWords, type OptionSpec } from '#reference/terminal/words.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers, reportOn } from '#reference/layers/layers.ts';
import { formatAddress } from '#reference/host/transport/address.ts';
import { findLab } from '#labs/catalog.ts';
import { createCounter } from './calls.ts';
import { startCoverage } from './coverage.ts';
import { guardedLayers, type Watch } from './guard.ts';
import { failed, guardProcess, leave, partsOf, type Graft } from './guarding.ts';
import { NODE } from './limits.ts';
import type { Tap } from './tap.ts';

const optionSpec: OptionSpec = {
  grafts: { value: 'FILE', summary: "the learner's labs, bundled, as JSON" },
  multicast: { summary: 'finds others by mDNS on loopback' },
  counts: { summary: 'logs how often functions of the learner are called' },
  tap: { summary: "runs the tap of the last lab's story" },
  data: { value: 'DIR', summary: "the node's home" },
  host: { value: 'ADDRESS', summary: 'where it listens, at a port of the system' },
  transport: { value: 'KIND', summary: 'the transport of its links, if that is not QUIC' },
};

/** Returns the reference's layers, with the learner's layers in place of those that they replace. */
const graftedLayers = async (
  grafts: readonly Graft[],
  isCounted: boolean,
  tap: Tap | undefined,
): Promise<NodeLayers> => {
  const guard: Watch = { ...guardProcess(NODE), failed };
  const counter = isCounted ? createCounter() : undefined;
  const layers = { ...referenceLayers };
  for (const graft of grafts) {
    const lab = findLab(graft.lab)!;
    const watch = counter?.counting(lab.layer, guard) ?? guard;
    const adapter = await lab.adapter!();
    const own = partsOf(graft, watch);
    const parts = graft === grafts.at(-1) && tap?.parts ? tap.parts(own) : own;
    Object.assign(layers, guardedLayers(adapter(parts, { ...layers }), watch));
  }
  return { ...layers, ...guardedLayers(tap?.layers?.(layers) ?? {}, guard) };
};

/** Answers each message of the parent process. */
const answerParent = (answer: (message: string) => unknown): void => {
  process.on('message', (message: string) => {
    void Promise.resolve(answer(message)).then((value) => process.send!(value));
  });
  // The listener must not keep the process alive after its node has stopped.
  process.channel?.unref();
};

const run = async (): Promise<void> => {
  const { values } = readWords(process.argv.slice(2), optionSpec, 0);
  const word = (name: string): string => values.get(name)!;
  const grafts = JSON.parse(readFileSync(word('grafts'), 'utf8')) as readonly Graft[];
  if (values.has('counts')) answerParent(await startCoverage(grafts));
  const story = values.has('tap') ? await findLab(grafts.at(-1)!.lab)!.story!() : undefined;
  const tap = story?.createTap?.();
  if (tap) answerParent(tap.answer);
  const daemon = await startDaemon({
    home: homeAt(word('data')),
    layers: await graftedLayers(grafts, values.has('counts'), tap),
    layerReport: () => reportOn(grafts.map(({ lab }) => findLab(lab)!.layer)),
    settings: readSettings(),
    transport: (values.get('transport') ?? 'quic') as TransportKind,
    listen: formatAddress({ host: word('host'), port: 0 }),
    peers: [],
    multicast: values.has('multicast') ? { interface: '127.0.0.1' } : undefined,
    logLevel: 'warn',
  });
  await untilStopped(daemon, true);
  leave();
};

await run().catch(failed);

/** Check 02.2 (frames): the learner's `frame` puts a length prefix of 4 bytes in front of a body. */
import { check, type Check, type Finding } from '#checkpoint';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import {
  around,
  BEYOND,
  BYTE_FORMS,
  FILLER,
  handOver,
  type ByteForm,
} from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { allowElements } from '#labs/harness/checks/step-counter.ts';
import { valueText } from '#labs/harness/world/value-text.ts';
import { hexOf } from './feeding.ts';
import { LENGTH_BYTES, thousands } from './streams.ts';

interface Body {
  readonly bytes: number;
  readonly form: ByteForm;
  /** The number of later calls of `frame` with another body of this length. */
  readonly laterCalls?: number;
  /** Whether `frame` was called before with the same array, which then had another byte in its middle. */
  readonly isRefilled?: true;
}

/** The observed result of `frame` for one body. */
interface Framed {
  /** The length prefix in hex, or undefined if the result is not a Uint8Array. */
  readonly length?: string;
  readonly bytes?: number;
  /** What came back in place of a Uint8Array. */
  readonly strange?: string;
  /** The first bytes behind the length that differ from the body, and their offset in it. */
  readonly other?: { readonly at: number; readonly bytes: string };
  /** Whether a later call has changed the frame. */
  readonly hasChanged?: boolean;
}

const PATTERN = Uint8Array.from({ length: 251 }, (_, index) => (index + 0xa1) % 251);

const bodyOf = (bytes: number): Uint8Array => Buffer.alloc(bytes, PATTERN);

const textOf = ({ bytes, form, laterCalls, isRefilled }: Body): string =>
  `a body of ${thousands(bytes)} ${bytes === 1 ? 'byte' : 'bytes'}${form === 'plain' ? '' : `, as ${BYTE_FORMS[form]}`}` +
  (laterCalls ? `, and then ${thousands(laterCalls)} other bodies of this length` : '') +
  (isRefilled ? ', in an array that frame got before with another byte in its middle' : '');

/** Returns the correct length prefix, in hex. */
const lengthText = (length: number): string =>
  length
    .toString(16)
    .padStart(8, '0')
    .replaceAll(/..(?=.)/g, '$& ');

const numberIn = (text: string): number => Number.parseInt(text.replaceAll(' ', ''), 16);

const reversed = (text: string): string => text.split(' ').reverse().join(' ');

const VIEW =
  'the body is only the `length` bytes from `byteOffset` on, and not all of its `buffer`';

const judge = (body: Body, framed: Framed): Finding | undefined => {
  const { bytes, form } = body;
  const { length, bytes: all = 0, other } = framed;
  const right = lengthText(bytes);
  const common = {
    input: textOf(body),
    expected: `${right}, then the ${bytes === 1 ? 'byte' : `${bytes} bytes`} of the body`,
  };
  if (length === undefined) {
    return {
      ...common,
      diagnosis: 'no-frame',
      headline: 'frame must return a Uint8Array',
      saw: framed.strange ?? '',
      because: 'a stream consists of bytes',
    };
  }
  if (all < LENGTH_BYTES) {
    return {
      ...common,
      diagnosis: 'no-body',
      headline: 'The frame is shorter than a length prefix',
      saw: all === 0 ? 'an empty Uint8Array' : `only ${length}`,
      because: 'a frame has the 4 bytes of the length, and then the body',
    };
  }
  const saw = `${length}, and ${all} bytes in all`;
  if (length === right) {
    if (framed.hasChanged) {
      return {
        ...common,
        diagnosis: 'one-frame-for-all',
        headline: `${body.laterCalls ? 'A later' : 'The next'} call of frame has changed this frame`,
        saw: 'other bytes after another call',
        because: 'a frame can wait until the network takes it, so each needs its own memory',
      };
    }
    if (!other && all === LENGTH_BYTES + bytes) return undefined;
    return {
      ...common,
      diagnosis: 'no-body',
      headline: 'The length is right, but what follows it is not exactly the body',
      saw: other ? `${saw}; from offset ${other.at} on, the body is ${other.bytes}` : saw,
      because:
        form === 'plain'
          ? 'a frame has the bytes that the body has at the time of the call, whatever they are'
          : VIEW,
    };
  }
  const says = `${length} means ${numberIn(length)}`;
  if (length === reversed(right)) {
    return {
      ...common,
      diagnosis: 'little-endian',
      headline: 'The bytes of the length are in the wrong order',
      saw,
      because: `the most significant byte comes first, so ${says}`,
    };
  }
  if (numberIn(length) === bytes + LENGTH_BYTES) {
    return {
      ...common,
      diagnosis: 'length-counts-itself',
      headline: 'The length counts its own 4 bytes too',
      saw,
      because: 'the length is that of the body: the receiver would wait for 4 more bytes',
    };
  }
  return {
    ...common,
    diagnosis: 'wrong-length',
    headline: `The frame says that its body has ${numberIn(length)} bytes; it has ${bytes}`,
    saw,
    because:
      form === 'plain' ? `${says}: each of the 4 bytes counts 256 times as much as the next` : VIEW,
  };
};

export const framingCheck: Check = check<Body, Framed>({
  id: '02.2',
  law: 'The length prefix counts the bytes of the body',
  points: 10,
  place: { file: 'frames.ts', symbol: 'frame' },
  inputs: ({ random }): readonly Body[] =>
    [
      1,
      3,
      255,
      256,
      70_000,
      ...Array.from({ length: 10 }, () => 3 + random.integer(2_000)),
      65_536,
      BEYOND.spread,
      ...[128, 1_024, 4_096, 8_192].flatMap(around),
      FRAME_BYTES_MAX,
    ].map((bytes) => ({ bytes, form: 'plain' as const })),
  // These cases cost no points, because the adapter passes each body in a new array of its own, and a transport copies
  // a frame when it queues it.
  probes: [
    {
      name: 'body-in-shared-memory',
      inputs: (): readonly Body[] => [
        { bytes: 3, form: 'view' },
        { bytes: 3, form: 'buffer' },
        { bytes: 70_000, form: 'view' },
        ...[3, 2_000].map((bytes) => ({ bytes, form: 'plain', isRefilled: true }) as const),
      ],
      text: ({ isRefilled }) =>
        `frame fails for ${isRefilled ? 'an array that was filled again' : BYTE_FORMS.view}`,
    },
    {
      name: 'kept-frame',
      inputs: (): readonly Body[] => [
        { bytes: 20, form: 'plain', laterCalls: 3_000 },
        { bytes: 1_000, form: 'plain', laterCalls: 1_100 },
        { bytes: 20_000, form: 'plain', laterCalls: 20 },
      ],
      text: ({ bytes }) => `later calls of frame overwrite a frame of ${thousands(bytes)} bytes`,
    },
  ],
  observe(parts, { bytes, form, laterCalls = 0, isRefilled }): Framed {
    const body = bodyOf(bytes);
    allowElements(bytes);
    const frame = parts['frames']!['frame'] as (body: Uint8Array) => unknown;
    const framed = handOver(body, form, (array) => {
      if (isRefilled) {
        array[bytes >> 1]! ^= 1;
        quietly(() => frame(array));
        array.set(body);
      }
      return frame(array);
    });
    if (!(framed instanceof Uint8Array)) return { strange: valueText(framed) };
    const before = Buffer.from(framed);
    // Code may reuse one buffer for all frames, or one for each length, so the later calls try both.
    const other = new Uint8Array(Math.min(bytes, 70_000)).fill(FILLER);
    for (let call = 0; call < laterCalls; call++) quietly(() => frame(other));
    quietly(() => frame(Uint8Array.of(FILLER, FILLER)));
    const rest = before.subarray(LENGTH_BYTES, LENGTH_BYTES + bytes);
    const at = rest.equals(body) ? -1 : rest.findIndex((byte, index) => byte !== body[index]);
    return {
      length: hexOf(before.subarray(0, LENGTH_BYTES)),
      bytes: before.length,
      ...(at >= 0 && { other: { at, bytes: hexOf(rest.subarray(at, at + 4)) } }),
      hasChanged: !before.equals(framed),
    };
  },
  judge,
  inputText: textOf,
  proves: (count) => `${count} bodies of 1 to ${thousands(FRAME_BYTES_MAX)} bytes`,
});

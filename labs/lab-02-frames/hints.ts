/**
 * The hints of lab 02 (frames). Each check has three: how to think about the problem, the idea, and the steps. They do
 * not give the solution's code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '02.1': [
    'The chunk is one whole frame. Which of its bytes are the body?',
    'The first 4 bytes are the length. All others are the body.',
    'The body is the frame without its first 4 bytes. `subarray` gives that part of a Uint8Array. Return the body in a list.',
  ],
  '02.2': [
    'One byte can say 0 to 255. How do you write 256 with two bytes?',
    'A DataView writes a number into bytes. It uses the most significant byte first if you do not ask for anything else.',
    'Make a Uint8Array for the length and the body. Write the length of the body with setUint32 at offset 0, and put the body behind it with set.',
  ],
  '02.3': [
    'Where does the first frame end, and what is the byte after it?',
    'Only the length says where a body ends. What is behind it is the beginning of the next frame, so the same work starts again.',
    'Repeat, as long as there are bytes: read a length, take that many bytes as a body, and go on with the rest. If you use a DataView on the rest, give it the byteOffset of the rest.',
  ],
  '02.4': [
    'What do you have to remember between two calls of push, if a chunk ends in the middle of a frame?',
    'A decoder always waits for one of two things: the 4 bytes of a length, or the bytes of a body whose length it knows. Both can come in several chunks.',
    'Buffer the bytes in a variable inside createDecoder, and append each chunk. Look first whether the 4 bytes of a length are there, then whether the whole body is there. If not, keep the rest and return the bodies that you have.',
  ],
  '02.5': [
    'Two variables can mean the same memory. Which bytes do you keep or return, and who else can write there?',
    '`subarray` and `new Uint8Array(x.buffer)` are views: they share the memory. So is `slice` of a Buffer. `set` and `new Uint8Array(x)` always copy. All decoders share a variable outside createDecoder.',
    'Copy what you keep for the next call. Copy also what you return, if it is a view of `bytes`, or of memory that you will write to again. `new Uint8Array(view)` makes a copy.',
  ],
  '02.6': [
    'The stream says that the next body has 4 GB. What do you do now, and what with the frames before it?',
    'Nobody can say where the next frame begins. So the decoder gives what it has found and the status, and from then on it finds nothing.',
    'Look at the length as soon as its 4 bytes are there. Add the status to the list, remember that the stream is over, and return an empty list from then on. With `<<`, numbers from 2^31 become negative; getUint32 has no such problem.',
  ],
  '02.7': [
    'The peer closes the connection. How do you know whether its last message was complete?',
    'Between two frames, nothing is buffered. There are two ways to be inside a frame.',
    'The answer is true if no byte of a length has come, and no body is expected. If a length has come, and no byte of its body, the stream is inside a frame.',
  ],
  '02.8': [
    'A frame comes in 2 048 chunks. How often do you copy its first byte?',
    'If every chunk leads to a new array for everything so far, the first byte is copied 2 048 times. If every chunk is kept as it is, 1 byte takes the memory of an object. What lies between the two?',
    'Write the chunks into one buffer, and drop each frame from it when it is complete. The buffer can be small at first, and at least twice as large whenever a chunk does not fit. Or each body gets a buffer of the length that its frame announces, which is simpler, but a peer that stops sending then costs much more.',
  ],
  '02.9': [
    'Read the stream as a decoder does: 4 bytes of length, then so many bytes of body.',
    'A chunk completes a body if the last byte of the body is in this chunk. It does not matter where the body began.',
    'Ignore the chunks first, and mark the frames in the 20 bytes. Bytes in a body can look like a length. Then see in which chunk each frame ends, and write down the whole body there.',
  ],
  '02.10': [
    'Do on paper what the wrong decoder does, first with the stream in one chunk.',
    'One decoder fails if two frames share a chunk. The other one fails if a cut lies inside a length. Each question wants one of the two, and not the other.',
    'For one-frame-a-piece, cut between all frames, except before the frame that must be lost. For length-in-one-piece, cut between all frames, and also inside the length of the frame that must be lost.',
  ],
};

/** Hints for mistakes that a check has recognised, by diagnosis. They replace the check's own hints. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'length-in-body': [
    'The body begins 4 bytes after its frame. Return only the bytes from there on.',
  ],
  'reads-little-endian': [
    'The first byte of a length is the most significant. getUint32 of a DataView reads it so, unless its second argument is true. A Uint32Array and readUInt32LE do not work here.',
  ],
  'body-too-short': [
    'Print the length that you read, and both ends of the body. The second argument of subarray and slice is an offset, not a count, and the byte at that offset is left out.',
  ],
  'frame-lost in 02.1': [
    'Print the length that you read, and the number of bytes that you wait for. A frame is complete with exactly 4 + length bytes. Does its body then reach the list that you return?',
  ],
  'no-list': [
    'Return an array on every path of push, also for one body or none. Each body in it is a Uint8Array.',
  ],
  'no-frame': [
    'An array of numbers, an ArrayBuffer and a DataView are other types. Return the Uint8Array that holds the length and the body.',
  ],
  'length-counts-itself': [
    'There are two sizes here. The array needs room for prefix and body, but the number that you write into it is body.length.',
  ],
  'little-endian': [
    'setUint32 of a DataView writes big-endian unless its third argument is true. A Uint32Array uses the byte order of the processor, so it does not work here.',
  ],
  'wrong-length': [
    'One element of a Uint8Array holds only 0 to 255. setUint32 of a DataView spreads a number over 4 of them.',
  ],
  'one-frame-for-all': [
    'A subarray shares the memory of its array. Allocate a new Uint8Array in each call of frame.',
  ],
  'frame-lost': [
    'After a body, treat the rest of the chunk like a new chunk. Return only when the rest holds no complete frame.',
  ],
  'first-length-again': [
    'Read each length at the offset of its own frame. A DataView on view.buffer begins at byte 0 of the whole buffer, unless you also pass view.byteOffset.',
  ],
  'next-frame-in-body': [
    'Take the end of a body from its length prefix, and not from the end of the chunk. The next length begins exactly there.',
  ],
  'length-in-one-byte': [
    'Check how you read the length: getUint32 of a DataView reads all 4 bytes as one number. If the length is right, check that your buffer has room for the body.',
  ],
  'length-in-pieces': [
    'Only 2 bytes of a length have come. What can push know about this frame, and where are these bytes at the next call?',
    'Read a length only when all 4 of its bytes are there. Until then, keep them in the decoder, and let the next chunk continue them.',
  ],
  'body-in-pieces': [
    'A chunk ends inside a body. How does the next call know that its first byte belongs to this body, whatever that byte looks like?',
    'Keep the length and the part of the body between calls. Every chunk first completes that body, and only the bytes after it begin a new frame.',
  ],
  'reads-beside-the-piece': [
    'Look at each use of .buffer. Pass byteOffset and byteLength with it, or read through the chunk itself.',
  ],
  'body-overwritten': [
    'The body that you return is a view of memory that you fill again. Return a copy, or take a new buffer for the next frame.',
  ],
  'one-memory-for-all': [
    'Declare everything that changes inside createDecoder: the buffer, counters and flags, and also the limit.',
  ],
  'keeps-the-callers-bytes': [
    'Before push returns, copy the bytes that must wait into memory of your own. `new Uint8Array(view)` copies; `slice` of a Buffer does not.',
  ],
  'gives-what-changes': [
    'Copy a body also if it lies whole in one chunk. `new Uint8Array(view)` copies; `slice` of a Buffer does not.',
  ],
  'refuses-the-longest': [
    'Try your conditions with the lengths 1 and bodyBytesMax. Refuse only 0 and a length above bodyBytesMax, and use no limit of your own.',
  ],
  'accepts-the-body': [
    'Test the length directly after you read it, before you ask whether its body is there. No path may skip this test.',
  ],
  'waits-for-the-impossible': [
    'The length alone decides. Test it in the call that completes its 4 bytes, before you wait for any byte of the body.',
  ],
  'another-status': [
    'Test the two limits separately, and add exactly one status to the list, behind the bodies that came before it.',
  ],
  throws: [
    'For a wrong length, add its status to the list that push returns, in place of an exception. Test the length before you allocate memory for it.',
  ],
  'loses-what-was-right': [
    'Append the status to the bodies that this call has found, and return that whole list.',
  ],
  'goes-on-after-the-end': [
    'A refusal must end the loop in this call, and also keep later calls from reading. Test one flag of the decoder for both.',
  ],
  'refuses-again': [
    'Only the call that completes the wrong length returns the status. Every later call returns an empty list.',
  ],
  'length-with-a-sign': [
    'getInt32, `<<` and `|` give signed numbers, and a negative length is below every limit. Read it with getUint32.',
  ],
  'end-between-frames-refused': [
    'Print what end looks at. It must count the bytes of an incomplete frame, and not the capacity of the buffer or bytes that are decoded already.',
  ],
  'end-inside-a-body': [
    'The buffer can be empty inside a frame, if you have taken the length out of it. end must also ask whether a body is expected.',
  ],
  'end-inside-a-length': [
    'A frame begins with the first byte of its length. end must also ask whether such bytes are buffered.',
  ],
  'copies-again-and-again': [
    'A body comes in 1 000 chunks. How often does your code copy its first byte?',
    'Keep spare room in the buffer, and count the used bytes separately. If a chunk does not fit, at least double the size: all copies together then cost about twice the body.',
  ],
  'an-object-for-each-piece': [
    'A Uint8Array has an overhead of many bytes, even if it holds only one. Copy the chunks into one buffer that doubles when it is full.',
  ],
  'keeps-what-it-gave': [
    'What in the decoder still refers to a frame after push has returned it? Drop that, and keep only the incomplete frame. A subarray keeps its whole buffer alive.',
  ],
};

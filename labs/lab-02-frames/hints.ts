/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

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

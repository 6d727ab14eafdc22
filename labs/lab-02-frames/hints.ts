/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '02.1': [
    'The piece is one whole frame. Which of its bytes are the body?',
    'The first 4 bytes are the length. All others are the body.',
    'Return a list with one item: the piece without its first 4 bytes. `subarray` gives a part of a Uint8Array.',
  ],
  '02.2': [
    'One byte can say 0 to 255. How do you write 256 with two bytes?',
    'A DataView writes a number into bytes. It uses the most significant byte first if you do not ask for anything else.',
    'Make a Uint8Array for the length and the body. Write the length of the body with setUint32 at place 0, and put the body behind it with set.',
  ],
  '02.3': [
    'Where does the first frame end, and what is the byte after it?',
    'Only the length says where a body ends. What is behind it is the beginning of the next frame, so the same work starts again.',
    'Repeat, as long as there are bytes: read a length, take that many bytes as a body, and go on with the rest. If you use a DataView on the rest, give it the byteOffset of the rest.',
  ],
  '02.4': [
    'What do you have to remember between two calls of push, if a piece ends in the middle of a frame?',
    'A decoder always waits for one of two things: the 4 bytes of a length, or the bytes of a body whose length it knows. Both can come in several pieces.',
    'Keep what has come and is not complete in a variable of createDecoder. Begin push with it. Look first whether the 4 bytes are there, then whether the whole body is there. If not, keep the bytes and return what you have.',
  ],
  '02.5': [
    'Two variables can mean the same memory. Which bytes do you keep or return, and who else can write there?',
    '`subarray` and `new Uint8Array(x.buffer)` are views: they share the memory. `slice` and `set` copy.',
    'Copy what you keep for the next call. Copy also what you return, if it is a view of `bytes`, or of memory that you will write to again.',
  ],
  '02.6': [
    'The stream says that the next body has 4 GB. What do you do now, and what with the frames before it?',
    'Nobody can say where the next frame begins. So the decoder gives what it has found and the status, and from then on it finds nothing.',
    'Look at the length as soon as its 4 bytes are there. Add the status to the list, remember that the stream is over, and return an empty list from then on. With `<<`, numbers from 2^31 become negative; getUint32 has no such problem.',
  ],
  '02.7': [
    'The peer closes the link. How do you know whether its last message was complete?',
    'Between two frames, nothing waits. There are two ways to be inside a frame.',
    'The answer is true if no byte of a length has come, and no body is expected. If a length has come, and no byte of its body, the stream is inside a frame.',
  ],
  '02.8': [
    'A frame comes in 2 048 pieces. How often do you copy its first byte?',
    'If every piece leads to a new array for everything so far, the first byte is copied 2 048 times. If every piece is kept as it is, 1 byte takes the memory of an object. What lies between the two?',
    'Write the pieces into one buffer. It can have the length that the frame announces. Or it can be small at first, and twice as large whenever it is full: then each byte is copied about twice, and a silent peer costs little.',
  ],
  '02.9': [
    'Read the stream as a decoder does: 4 bytes of length, then so many bytes of body.',
    'A piece completes a body if the last byte of the body is in this piece. It does not matter where the body began.',
    'Ignore the pieces first, and mark the frames in the 20 bytes. Bytes in a body can look like a length. Then see in which piece each frame ends, and write down the whole body there.',
  ],
  '02.10': [
    'Do on paper what the wrong decoder does, first with the stream in one piece.',
    'One decoder fails if two frames share a piece. The other one fails if a cut lies inside a length. Each question wants one of the two, and not the other.',
    'For the first decoder, cut between frames as long as no frame may be lost, and then stop cutting. For the second one, give each frame pieces of its own, and cut one length.',
  ],
};

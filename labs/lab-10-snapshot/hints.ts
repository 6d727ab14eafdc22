/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '10.1': [
    'A file contains bytes, and a state is a string. Which function of JavaScript turns a string into bytes?',
    'TextEncoder turns a string into UTF-8, and TextDecoder turns it back. One character can take several bytes.',
    'seal encodes with new TextEncoder().encode. unseal decodes with new TextDecoder().decode.',
  ],
  '10.2': [
    'How can unseal know that these are the bytes that seal has made? Nothing tells it, except the bytes themselves.',
    'Store a checksum of the whole string in the file, and compute it again when you read.',
    'seal puts the hash of the string in front of it. unseal takes the two apart, computes the hash of the string, and returns undefined if the two hashes differ.',
  ],
  '10.3': [
    'The message shows the steps of your save and what is on the disk after the power cut. Which step would have made it durable?',
    'An fsync of a file covers its content. An fsync of the directory covers names: of new files, and of renamed ones.',
    'Call sync for every file that load needs, after its last write. If the file is new or was renamed, call syncFolder after that.',
  ],
  '10.4': [
    'The power can be cut after each of your steps. At every moment, one intact state must be where load looks for it.',
    'Do not touch the old state before the new one is durable. The new file can have another name until then.',
    'Write and sync the new state under a name that load does not read. After that, one single step must replace the old state by the new one.',
  ],
  '10.5': [
    'The disk throws if it refuses a call. What does your save do with this error?',
    'If you do not catch the error, it reaches the caller, and no later step is done. Is the old state still there then?',
    'After a failed fsync the file can contain anything, and a second fsync does not repair it. Let the error reach the caller. The next save writes the whole file again, even if the state is the same.',
  ],
  '10.6': [
    'The first save has left files. Which ones does your next save meet, and what do save and unseal do with them?',
    'write does not make a file shorter, and a name that your save wants to rename may not be there. Also, load finds what is only in the page cache.',
    'Store the length of the string too, and let unseal ignore what follows, so that the rest of an older file does no harm. Rename only a file that is there. Write over a state only if another one is durable.',
  ],
  '10.7': [
    'Ask two questions for each program. Is the content of the file durable? Is its new name durable?',
    'If the new name is not durable, state can still be the old file. If the content is not durable, the new file can contain anything that the table lists.',
    'new is always possible. old is possible unless "sync folder" follows "rename new state". part and zeros are possible unless there is "sync new" or "sync state". So is empty, but not after "write state", which changes the old file itself.',
  ],
  '10.8': [
    'Go through a save step by step. When does a file get the name state, and when is the content of this file durable?',
    'damaged: the file gets the name state too early. missing: the old state gets another name first.',
    'damaged: write the file, and rename it to state at once. missing: write new or spare, and rename state to the other of these two, in the order that the question asks for; then rename the written file to state. Both programs end with "sync state" and "sync folder", in the order that the question asks for.',
  ],
};

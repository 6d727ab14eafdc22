/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '10.1': [
    'A file contains bytes, and a state is a text. Which function of JavaScript makes bytes of a text?',
    'TextEncoder makes bytes of a text, and TextDecoder makes a text of bytes.',
    'seal returns new TextEncoder().encode(text). unseal returns new TextDecoder().decode(bytes). This is enough for 10.1.',
  ],
  '10.2': [
    'How can unseal know that these are the bytes that seal has made? Nothing tells it, except the bytes themselves.',
    'Store something in the file that belongs to this text only, and compute it again when you read.',
    'seal puts the hash of the text in front of it. unseal takes the two apart, computes the hash of the text, and returns undefined if the two hashes differ.',
  ],
  '10.3': [
    'The message shows the steps of your save and what is on the disk after the power cut. Which step would have made it durable?',
    'A sync of a file is about its content. A sync of the folder is about names: of new files, and of renamed ones.',
    'Every file that load needs must be synced after its last write. If it has a new name, the folder must be synced after that.',
  ],
  '10.4': [
    'The power can be cut after each of your steps. At every moment, one whole state must be where load looks for it.',
    'Do not touch the old state before the new one is durable. A file can have a second name until then.',
    'Write and sync the new state under a name that load does not need. After that, one single step must replace the old state by the new one.',
  ],
  '10.5': [
    'The disk throws if it refuses a call. What does your save do with this error?',
    'If you do not catch the error, it reaches the caller, and no later step is done. Is the old state still there then?',
    'After a failed sync the file can contain anything, and a second sync does not repair it. Throw, or write the whole file again and sync it.',
  ],
  '10.6': [
    'The first save has left files. Which ones does your next save meet, and what do save and unseal do with them?',
    'write does not make a file shorter. And a name that your save wants to rename may not be there.',
    'The bytes must say where the text ends, so that the rest of an older file does no harm. Before you rename a file, look whether it is there. Before you write over a state, another one must be durable: load also finds what is only in memory.',
  ],
  '10.7': [
    'Ask two questions for each program. Is the content of the file durable? Is its new name durable?',
    'If the new name is not durable, state can still be the old file. If the content is not durable, the new file can contain anything that the table lists.',
    'Go through the steps. After "rename new state", only "sync folder" makes the name durable. Only "sync new" or "sync state" makes the content durable. "write state" changes the old file itself, so it is never empty.',
  ],
  '10.8': [
    'Go through a save step by step. When does a file get the name state, and when is the content of this file durable?',
    'damaged: the file gets the name state too early. missing: the old state gets another name first.',
    'damaged: move the sync of the content behind the rename. missing: rename state before the new file gets this name. The new file can be new or spare, and both syncs can come last.',
  ],
};

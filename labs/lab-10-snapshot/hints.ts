/**
 * The hints of lab 10 (snapshot). Each check has three: how to think about the task, the idea, and the steps. No hint
 * gives the code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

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

/** The hints for failures whose cause the check has recognised. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'loses-the-text': [
    'Print what unseal takes for the header and for the string. The string can contain your separator, its length can need more than 16 bits, and its bytes can be more than its characters.',
  ],
  'refuses-whole-bytes': [
    'A plain Uint8Array lacks the methods of a Buffer, and its toString lists numbers. Decode it with a TextDecoder.',
  ],
  'believes-bit': [
    'Which bytes can change without a change of your checksum? Let `hash` cover the whole string, and compare all 64 characters in unseal.',
  ],
  'believes-cut': [
    'The beginning of a string is a string too, so unseal needs something to compare with. Return it only if its hash equals one that seal has stored, and undefined on every other path.',
  ],
  'believes-zeros': [
    'A length or an end mark says nothing about the bytes in between. Return the string only if its hash equals one that seal has stored.',
  ],
  'believes-torn': [
    'A mix of two states can have the right length, and even the right sum of bytes. Use `hash` of the whole string as the checksum.',
  ],
  'throws-on-damage': [
    'Damage is a normal result after a power cut, and load must be able to go on. Return undefined for it, also where a decoder or a parser throws.',
  ],
  'next-save-is-lost in unseal': [
    'write does not shorten a file. With the length of the string in the header, unseal can cut the string there before it checks the hash.',
  ],
  'name-not-synced': [
    'A file has a content and a name. Which call makes each of them durable?',
    'A rename changes the directory, also if the name was there before. In every save that creates or renames a file, call syncFolder after the last such step.',
  ],
  'content-not-synced': [
    'syncFolder covers only names. Call sync for the file after its last write, and before a rename makes it the state.',
  ],
  'saves-later': ['Remove async and await from save: this disk is synchronous.'],
  'saves-nothing in load': [
    'Print what load reads, and which state it chooses. If you number the states, compare numbers: as a string, "10" comes before "9".',
  ],
  'saves-nothing in save': [
    'Compare the names that save leaves with those that load reads. A restart resets every variable, so load must find the newest state from the disk alone.',
  ],
  'loads-from-nothing': [
    'disk.read gives undefined for a missing file. Pass that on: the empty string is a state that somebody can save.',
  ],
  'half-written': [
    'At the moment of the power cut, which file holds a whole state that is durable?',
    'Leave the old state untouched until the new one is durable. Write to another name, and sync that file before a rename puts it in place.',
  ],
  'no-name': [
    'The power can fail between any two changes of names. Keep all of a state in one file, and rename it directly over the old one: that is a single atomic step.',
  ],
  'wrong-state': [
    'Everything that load relies on can be torn, also a number that says which state is newer. Put it into the string that you seal, and use only what unseal returns.',
  ],
  'returns-after-a-refusal': [
    'Look at each catch in save. Let the error of the disk reach the caller, whose next save writes the whole file again.',
  ],
  'loses-both-states': [
    'What does save still do after the refused call, perhaps in a catch or a finally? A file may replace the old state only if its write and its sync have both succeeded.',
  ],
  'next-save-throws': [
    'rename and sync throw for a name that is not there. Ask disk.read about that very name first, unless this save has written it.',
  ],
  'second-try-saves-nothing': [
    'What you can read need not be durable. Do all steps in every save, also if the same state seems to be there already.',
  ],
  'second-try-loses-both': [
    'After a failed save, the newest state that you can read may not be durable. Which file holds the durable one, and does your next save write over it?',
    'Write only to a name that load never reads. Sync that file, rename it over the state, and sync the directory. No write can then touch the durable state.',
  ],
  'next-save-loses-both': [
    'The files of an interrupted save do not show what is durable, so base no decision on them. Write each state to a name that load never reads, and let it replace the old one by a rename after its sync.',
  ],
  'loads-another-state': [
    'Let load read the disk in every call, and remove what it keeps in variables.',
  ],
  'returned-save-is-lost': [
    'Look for a way out of save that skips a step: an early return for a known state, or retries that end without an error. save must complete all its steps, or throw.',
  ],
};

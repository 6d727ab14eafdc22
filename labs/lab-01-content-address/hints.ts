/** Three hints for each check: the way of thinking, the idea, the steps; never the code. */
import type { Hints } from '#checkpoint';

export const hints: Hints = {
  '01.1': [
    'Print JSON.stringify of both objects. What differs between the two texts?',
    'Both objects have the same keys. If you write them in an order that does not depend on the object, the texts are equal.',
    'Object.keys gives the keys, and sort puts them in order. For this check, the list can be the second argument of JSON.stringify. The next check shows what that costs.',
  ],
  '01.2': [
    'Look at the text that both values share. Which part of the values is missing there?',
    'A list of keys as second argument of JSON.stringify is a filter, also for the objects inside. You need a function that treats an inner object as it treats the outer one.',
    'A function can call itself. For an array: the texts of its items, with commas between them. For an object: each key, a colon, and the text of its value. For anything else JSON.stringify is right.',
  ],
  '01.3': [
    'In which order does your text have the keys? At which depth?',
    'sort without an argument compares as the law says. But an object puts keys such as "9" and "10" in front, in the order of numbers, whatever you do.',
    'Do not build a sorted object. Sort the keys, and join the texts of the members in that order.',
  ],
  '01.4': [
    'Read your text with JSON.parse. What is different from the value?',
    'Every string needs escapes, and keys are strings too. Nothing else may change: no trim, no rounding, no normalize.',
    'JSON.stringify of a single string or number gives exactly the right text.',
  ],
  '01.5': [
    'What does JSON.parse(JSON.stringify(value)) give for the value that is shown? There are many such values. Is it shorter to list what has no text, or what has one?',
    'JSON has six kinds of values, and everything else has no text. If a part has no text, the whole has none. Numbers from 2 ** 53 on may have been rounded before they came to you.',
    'The lab page lists two helpers, isPlainObject and isWholeText. Number.isFinite and Number.isSafeInteger answer the questions about numbers. Keys are strings: they can hold half an emoji too.',
  ],
  '01.6': [
    'The record carries its own name in id. Could that name be part of the text that is hashed?',
    'Leave out id and signature of the record itself. An id deeper inside belongs to something else. The caller keeps its record as it was.',
    'Make a copy without the two keys: const { id, signature, ...rest } = record. Hash the text of the rest, if it has one.',
  ],
  '01.7': [
    'After JSON.parse, nobody can see any more that a key was there twice, or that a number was rounded. Where can you still see it?',
    'Only in the text. You can compare the text with another one, or go through it and look for such places. Whom does each of the two ways refuse?',
    'The strict way: canonical must give this text for its value. Then nobody can indent a file. A milder way: remove white space outside of strings before you compare. The mildest way: collect the keys of each object as they stand in the text, and refuse a key that comes again, and whatever canonical refuses.',
  ],
  '01.8': [
    'Two texts can be one value. Read both as JSON, and ask whether a program could tell the two values apart.',
    'Order of keys, white space and the spelling of a number mean nothing. Everything inside a string means something.',
    'The name covers everything except the id and the signature of the record itself.',
  ],
  '01.9': [
    'Take a value and write down the text that the wrong function makes. Which other value would get the same text?',
    'escapes-nothing: a string can hold the characters that end a string. sorts-the-top: what happens one level deeper?',
    'For escapes-nothing, one value has two keys. The other has one key, and its string looks like the end of a string and a second key. For sorts-the-top, put two keys into an inner object, in both orders.',
  ],
};

/**
 * The hints of lab 01 (content addressing). Each check has three: how to think about the problem, the idea, and the
 * steps. They do not give the solution's code.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '01.1': [
    'Print JSON.stringify of both objects. What differs between the two strings?',
    'Both objects have the same keys. If you write them in an order that does not depend on the object, the strings are equal.',
    'Object.keys gives the keys, and sort puts them in order. For a flat object, that list can be the second argument of JSON.stringify. The next check shows what it does to inner objects.',
  ],
  '01.2': [
    'Look at the string that both values share. Which part of the values is missing there?',
    'A list of keys as second argument of JSON.stringify is a filter, also for the objects inside. You need a function that treats an inner object as it treats the outer one.',
    'Use recursion. For an array: the forms of its items, with commas, between [ and ]. For an object: the form of each key, a colon and the form of its value, with commas, between { and }. For null and anything else, use JSON.stringify.',
  ],
  '01.3': [
    'In which order does your string have the keys? At which depth?',
    'sort without an argument compares UTF-16 code units. But an object puts keys such as "9" and "10" in front, in numeric order, whatever you do.',
    'Do not build a sorted object. Sort the keys, and join the strings of the members in that order.',
  ],
  '01.4': [
    'Parse your string with JSON.parse. What is different from the value?',
    'Every string needs escapes, and keys are strings too. Nothing else may change: no trim, no rounding, no normalize, no added space.',
    'JSON.stringify of a single string or number gives exactly its canonical form.',
  ],
  '01.5': [
    'What does JSON.parse(JSON.stringify(value)) give for the value that is shown? Which other value would get the same hash?',
    'A value that JSON would change must be refused, and so must every value that contains it. You need not list these values: a helper on the lab page knows them.',
    'Import hasCanonicalForm from #given/lab-01-content-address, if your file does not. Call it first, and return undefined if it says false.',
  ],
  '01.6': [
    'The record carries its own hash in id. Could that hash be part of the string that is hashed?',
    'Leave out id and signature of the record itself. An id deeper inside belongs to something else. The caller keeps its record as it was.',
    'Make a copy without the two keys: const { id, signature, ...rest } = record. Hash the canonical form of the rest, if it has one.',
  ],
  '01.7': [
    'After JSON.parse, nobody can see any more that a key was there twice, or that a number was rounded. Where can you still see it?',
    'Only in the input. You can compare it with another string, or scan it for duplicate keys. Which harmless inputs does each of the two ways refuse?',
    'Parse with JSON.parse, and refuse if it throws. The strict way: accept only if canonical gives the input again. The lenient way: refuse what canonical refuses, then scan the strings and brackets of the input, collect the parsed keys of each object, and refuse a key that comes again.',
  ],
  '01.8': [
    'Two strings can be one value. Parse both as JSON, and ask whether a program could tell the two values apart.',
    'Order of keys, white space and the spelling of a number mean nothing. Every character inside a string means something.',
    'Parse both records, cross out their own id and signature, and write the rest in canonical form. A pair shares a hash if the two strings are equal.',
  ],
  '01.9': [
    'Take a value and write down the string that the wrong function makes. Which other value would get the same string?',
    'escapes-nothing: a string can hold the characters that end a string. sorts-the-top: what happens one level deeper?',
    'For escapes-nothing, one value has the two keys of the question, each with a string. The other has only the first key, and its string imitates the end of a string and the second key. For sorts-the-top, both values have the two keys, and one key holds an inner object, whose keys you write in two orders.',
  ],
};

/** Hints for mistakes that a check has recognised, by diagnosis. They replace the check's own hints. */
export const hintsByDiagnosis: HintsByDiagnosis = {
  'order-changes-the-text': [
    'JSON.stringify and Object.keys follow the order in which the keys were added. Which order could two nodes agree on without a message?',
    'Sort the keys of an object, and write its members in that order.',
  ],
  'two-values-one-text': [
    'Compare the two values with their string. Which difference between them has your code removed?',
    'Write each inner value by recursion, and keep the order of arrays. A list of keys as the second argument of JSON.stringify drops all other keys, also in inner objects.',
  ],
  'keys-out-of-order': [
    'At every depth, also inside arrays, sort the keys alone, with sort and no comparator. Join the strings of the members yourself, because a new object would put keys such as "9" first again.',
  ],
  'text-is-no-json': [
    'Check the commas and brackets, and then the quotes. Let JSON.stringify write each string and each key: it escapes quotes, backslashes and control characters.',
  ],
  'reads-back-as-another': [
    'Find the step that drops or changes this part. Keep every key, also one whose value is null, and give strings and numbers to JSON.stringify without normalizing or rounding.',
  ],
  'white-space': [
    'Look at the separators that you write: a comma and a colon have no space beside them. JSON.stringify needs no third argument.',
  ],
  'spelled-otherwise': [
    'Use the result of JSON.stringify for a single string or number as it is, with no escapes or formats of your own.',
  ],
  'names-itself': [
    'Leave both `id` and `signature` out of a copy of the record, and give that copy to canonical.',
  ],
  'name-leaves-out-more': [
    'An `id` deeper in the record is content, such as a reference to another record. Remove the two keys only at the top, and keep all other keys.',
  ],
  'changes-the-record': [
    "delete and assignments change the caller's object. Destructuring with a rest element gives you a copy without the two keys.",
  ],
  'names-what-has-no-text': [
    'canonical can return undefined. Return undefined then too, before you call sha256.',
  ],
  'hashes-another-text': [
    'Print what sha256 gets. It must be the result of your canonical, with no JSON.stringify in its place or around it.',
  ],
  'name-is-no-hash': [
    'Call the argument sha256 once, with the canonical form, and return its result unchanged.',
  ],
  'takes-what-two-readers-understand-differently': [
    'After JSON.parse, the value shows no trace of a repeated key. What could you compare the input with?',
    'A canonical form never repeats a key, so the strict way accepts an input only if canonical gives it again. If you scan for keys instead, compare them after parsing: an escape spells the same key in another way.',
  ],
  'refuses-canonical-text': [
    'If canonical of the parsed value equals the unchanged input, accept it before any other test. That includes 0, false, null and the empty string.',
  ],
  'takes-what-has-no-name': [
    'JSON.parse and JSON.stringify both let such a value through. Ask your canonical about the parsed value, and refuse what it refuses.',
  ],
  'takes-what-is-no-json': [
    'Give JSON.parse the input as it came, and refuse if it throws. trim removes more characters than JSON allows as white space.',
  ],
  'refuses-a-plain-value': [
    'Let the given hasCanonicalForm decide what is refused, once, for the whole value. Remove other reasons to refuse, and check that every other path returns a string.',
  ],
  'text-for-what-is-lost': [
    'You need not find all such values yourself. Give the whole value to hasCanonicalForm from #given/lab-01-content-address before you write anything, and return undefined if it says false.',
  ],
};

/** Mutants of 01.6: names of records. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

const file = 'content.ts';
const strip = 'const { id: _id, signature: _signature, ...named } = record;';

export const names: readonly Mutant[] = [
  {
    name: 'hashes-the-record',
    misconception: 'The name of a record is the hash of all of it.',
    edits: [{ file, find: strip, replace: 'const named = record;' }],
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'names-the-signature',
    misconception: 'A signature belongs to a record, so its name covers it.',
    edits: [{ file, find: strip, replace: 'const { id: _id, ...named } = record;' }],
    killedBy: '01.6',
    diagnosis: 'names-itself',
  },
  {
    name: 'no-id-anywhere',
    misconception: 'An id is never part of a name, wherever it stands.',
    edits: [
      {
        file,
        find: strip,
        replace:
          "const named = JSON.parse(JSON.stringify(record, (key, value) => (key === 'id' || key === 'signature' ? undefined : value)));",
      },
    ],
    killedBy: '01.6',
    diagnosis: 'name-leaves-out-more',
  },
  {
    name: 'deletes-from-the-record',
    misconception: 'I take out what is not named, and hash the rest.',
    edits: [
      {
        file,
        find: strip,
        replace: 'const named = record; delete named.id; delete named.signature;',
      },
    ],
    killedBy: '01.6',
    diagnosis: 'changes-the-record',
  },
  {
    name: 'assigns-a-copy',
    misconception: 'Object.assign copies every key.',
    edits: [
      {
        file,
        find: strip,
        replace:
          'const named = Object.assign({}, record); delete named.id; delete named.signature;',
      },
    ],
    killedBy: '01.6',
    diagnosis: 'name-leaves-out-more',
  },
  {
    name: 'hashes-nothing',
    misconception: 'Every record has a text.',
    edits: [
      { file, find: 'text === undefined ? undefined : sha256(text)', replace: 'sha256(text!)' },
    ],
    killedBy: '01.6',
    diagnosis: 'names-what-has-no-text',
  },
  {
    name: 'stringify-for-the-name',
    misconception: 'For a hash, any text of the record will do.',
    edits: [
      {
        file,
        find: 'const text = canonical(named);',
        replace: 'const text = JSON.stringify(named);',
      },
    ],
    killedBy: '01.6',
    diagnosis: 'hashes-another-text',
  },
];

/** A process that saves one state with the plain solution of lab 10: `saver PATH GENERATION`. */
import { adapter } from '#labs/lab-10-snapshot/adapter.ts';
import * as bytes from '#solutions/lab-10-snapshot/bytes.ts';
import * as store from '#solutions/lab-10-snapshot/store.ts';
import { content, stateOf } from '#test/support/snapshots.ts';

const [path = '', generation] = process.argv.slice(2);
const { snapshot } = adapter({ bytes: { ...bytes }, store: { ...store } });
await snapshot!({ content }).storeAt!(path).save(stateOf(Number(generation)));

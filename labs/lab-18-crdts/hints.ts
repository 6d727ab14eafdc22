/**
 * The hints of lab 18 (CRDTs). Each check has three: how to think about the task, the idea, and the steps, but never
 * the code. Hints for known mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '18.1': [
    'Two replicas have different numbers for ann. How can they tell which is newer, if both may also arrive a second time?',
    'If only one replica changes a number, and only upwards, the larger one is the newer one. What you subtract can be counted upwards too.',
    'Keep two totals for each replica: what it has added, and what it has subtracted. Change only your own, and send all of them to the others. Merge each total by its maximum. A read sums the first totals, less the second.',
  ],
  '18.2': [
    'Find the replica that still had the item. When its state met one without the item, what could have told it which was newer?',
    'A remove is news, and a merge must keep it like any other news. It must end each add of the item that its replica has, and there can be several.',
    'Give each add a tag, and keep the item of each tag. A remove puts all tags of its item into a list of tombstones. A merge takes the union of the tags, and that of the tombstones. A read skips each tag with a tombstone.',
  ],
  '18.3': [
    'Which remove has ended the add that is lost? Could its replica have seen that very add?',
    'A remove ends adds, and not items. So no two adds may look the same, also if they are of one item, or are the first at two replicas.',
    'Make a tag from the name of the replica and a count of its adds. Make a new one at every add, also if the item is in the set. Use no clock.',
  ],
  '18.4': [
    'Find the fault in the trace. Who still had the update afterwards, and what would make that replica send it?',
    'Nobody notices a loss, so send again from a timer, also after a restart. An answer or a message is a promise, so the disk comes first.',
    'In both files, begin with what is stored, and set a timer that sends the state, or all that is not acknowledged, and then sets itself again. Store an update before you answer, send or acknowledge it. The count of your tags belongs on the disk too.',
  ],
  '18.5': [
    'Merge the counter entry by entry, and the set tag by tag. Read only at the end.',
    'A replica lacks a tag either because it has never seen that add, or because it has removed it. Its version vector tells which.',
    "Take the maximum of each entry, and subtract the minus entries from the plus entries. Keep a tag that both replicas have. Keep any other only if its count is above the other replica's entry for that name.",
  ],
  '18.6': [
    'Without tombstones, a remove works only on an add that has been applied. When can the add come after it?',
    'With the first fault, the add can arrive a second time. With the second, the remove must come from another replica than the add.',
    'First, let the keeper apply the add and a remove, and then copy the older message. Second, let the third replica get the add and remove the item, and pass its remove to the keeper.',
  ],
};

export const hintsByDiagnosis: HintsByDiagnosis = {
  'inherited-name': [
    'The same run works with milk. What does a plain object have under the key "constructor", before you put anything there?',
    'Use a Map or a Set for items, or ask with Object.hasOwn. An object from a message or from the disk inherits such keys too.',
  ],
  waits: [
    'What is your replica waiting for? It may be cut off from all others.',
    'A replica answers from its own state. The others learn of an update later.',
    "Call answer in request itself, for every operation: with 'ok' after an update, also one that changes nothing.",
  ],
};

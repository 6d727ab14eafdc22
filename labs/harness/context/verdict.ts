/**
 * The verdict of one check. The grader gives it, and the state file stores it.
 *
 *   pass         the property held for every input
 *   fail         it did not hold for one, or the code threw, or ran out of time or memory
 *   unfinished   the code reached a `todo` of the stub
 *   blocked      another of the learner's labs makes the check fail (only `with mine`)
 *   environment  this machine cannot run the check
 *   defect       the kit is at fault
 */
export type CheckVerdict = 'pass' | 'fail' | 'unfinished' | 'blocked' | 'environment' | 'defect';

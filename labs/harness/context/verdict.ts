/**
 * The verdict of one check. The grader gives it, and the state file remembers it.
 *
 *   pass         every input held
 *   fail         one did not, or the code threw, or ran out of time or memory
 *   unfinished   a body of the stub was reached
 *   blocked      a lab that this one stands on is not done (`with mine` alone)
 *   environment  this machine cannot run it
 *   defect       the kit is at fault
 */
export type CheckVerdict = 'pass' | 'fail' | 'unfinished' | 'blocked' | 'environment' | 'defect';

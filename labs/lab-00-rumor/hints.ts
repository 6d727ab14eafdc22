/**
 * The hints of lab 00, the warm-up. Each check has three: the way of thinking, the idea and the steps. Hints for known
 * mistakes follow.
 */
import type { Hints, HintsByDiagnosis } from '#checkpoint';

export const hints: Hints = {
  '00.1': [
    'The message to cleo is lost. What would make ann send it again?',
    'A timer calls `elapsed` once, and `elapsed` calls `tell`. So each telling must set the timer for the next.',
    'Add a last line to `tell`, below the loop, that sets a timer of one second.',
  ],
  '00.2': [
    'ann is down for ever. Who else knows the rumor?',
    'A node that hears the rumor can repeat it, as ann did.',
    'Add a last line to `receive` that sets the same timer as `tell` does.',
  ],
  '00.3': [
    'A node has one rumor, and hears another. How can it tell which is newer?',
    'Each correction has a higher `version`. A rumor that is not newer is no news.',
    'Add a first line to `receive` that returns unless the version of `heard` is higher than that of `rumor`.',
  ],
};

export const hintsByDiagnosis: HintsByDiagnosis = {
  'misuses-host': [
    'A node has only the timers of its host. `host.setTimer` takes a name and milliseconds, and calls `elapsed`.',
  ],
  'no-view': ['The checks call `view` to see what a node knows. Keep the line `view: () => rumor.text` of the stub.'],
  'never-keeps': [
    'A message has arrived, but the node still shows what it showed before. Which line should change `rumor`?',
    '`receive` must keep the line `rumor = heard`. If it returns before that line, compare the two versions by hand.',
  ],
  endless: [
    'Each message that arrives makes a node send two more. When does that end?',
    'Let `receive` set the timer, and leave the telling to `elapsed`.',
  ],
};

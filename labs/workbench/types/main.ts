/** The entry point of the workbench's TypeScript worker. It reads the learner's code, and never runs it. */
import { serveCalls } from '../grader/calls.ts';
import { createTypes } from './answers.ts';

serveCalls(createTypes);

/** Names of nodes in the output of a scripted run. */

/** In gates, grafts and the capstone, the learner is the member `yours`, which does not read as a name in a sentence. */
export const nodeName = (name: string): string => (name === 'yours' ? 'your node' : name);

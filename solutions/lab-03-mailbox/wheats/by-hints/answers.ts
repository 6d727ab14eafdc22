/** The answers, by the third hints. */
import type { Explain, Step, Trace } from '#given/lab-03-mailbox';

// The first caller is told deadline_exceeded one timeout after 0 ms. The second is told the same one timeout after
// its own post, and then the first handler comes back. Only now the third message begins, and it is done in time.
export const trace: Trace = ({ patienceMs, postsAtMs }) => ({
  first: { as: 'deadline_exceeded', atMs: patienceMs },
  second: { as: 'deadline_exceeded', atMs: postsAtMs + patienceMs },
  third: { as: 'handled', atMs: postsAtMs + patienceMs + 10 },
});

// counts-from-the-begin: post messages at one moment, up to the one that is asked for. Those in front of it take less
// than the timeout together, and so does it alone. All together take as long as its caller must wait.
// begins-too-early: one message that takes longer than the timeout, then a pause shorter than the timeout, then a
// short message whose deadline comes after the slow one is done. If message 3 is asked for, post a short message
// first, and wait until it is done.
export const explain: Explain = (fault, { message, waitsMs = 0 }) => {
  if (fault === 'counts-from-the-begin') {
    const inFront: readonly Step[] = message === 3 ? ['post 5', 'post 90'] : ['post 95'];
    return [...inFront, `post ${waitsMs - 95}`];
  }
  const first: readonly Step[] = message === 3 ? ['post 5', 'wait 10'] : [];
  return [...first, 'post 130', 'wait 60', 'post 5'];
};

/** The answers, computed: they must be right for every learner. */
import type { Explain, Trace } from '#given/lab-03-mailbox';

/** The first two wait for each other until both have timed out. Then the third begins. */
export const trace: Trace = ({ patienceMs, postsAtMs }) => ({
  first: { as: 'deadline_exceeded', atMs: patienceMs },
  second: { as: 'deadline_exceeded', atMs: postsAtMs + patienceMs },
  third: { as: 'handled', atMs: postsAtMs + patienceMs + 10 },
});

export const explain: Explain = (fault, { message, waitsMs = 0 }) => {
  if (fault === 'counts-from-the-begin') {
    // All come at once. Together they take as long as the last caller waits.
    const last = `post ${waitsMs - 90}` as const;
    return message === 2 ? ['post 90', last] : ['post 50', 'post 40', last];
  }
  // A slow message comes first. The next one comes so late that it is still in time when the slow one is done.
  const slow = ['post 150', 'wait 80', 'post 10'] as const;
  return message === 2 ? slow : ['post 10', 'wait 20', ...slow];
};

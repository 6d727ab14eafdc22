/** An election in which each node votes once. It is correct only if a vote is stored before it is sent. */
export const election = (storing, more = {}) => ({
  roles: {
    voter: {
      names: ['a', 'b', 'c'],
      request: () => 'campaign',
      code: (host) => {
        const votes = new Set();
        let hasVoted = host.stored ?? false;
        return {
          request: () => host.nodes().forEach((to) => host.send(to, 'elect')),
          receive(from, message) {
            if (message === 'yes' && votes.add(from).size === 2) host.emit('leader');
            if (message !== 'elect' || hasVoted) return;
            hasVoted = true;
            if (storing === 'before') host.store(true);
            host.send(from, 'yes');
            if (storing === 'after') host.store(true);
          },
        };
      },
    },
  },
  faults: ['reorder', 'lose', 'duplicate', 'crash'],
  always: { 'one leader': ({ outputs }) => new Set(outputs.map(({ node }) => node)).size < 2 },
  ...more,
});

/** Nodes a and b with this code. Users ask only a, for 1, 2, 3 and so on. */
export const pair = (code, more = {}, role = {}) => {
  const whole = (host) => ({ receive() {}, request() {}, ...code(host) });
  return {
    roles: {
      first: { code: whole, names: ['a'], request: (draw) => draw.unique(), ...role },
      second: { code: whole, names: ['b'] },
    },
    faults: [],
    ...more,
  };
};

/** A node that does this when it is asked, and ignores any error. */
export const catching = (deed) => (host) => ({
  request(_, answer) {
    try {
      deed(host, answer);
    } catch {
      // A server would log the error, and go on.
    }
  },
});

/** The cluster and the solution of lab 16, with the code changed where a test needs it. */
import { scheduleIn } from '#labs/harness/protocol-world/inputs.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import { CLUSTERS } from '#labs/lab-16-register/checks/clusters.ts';
import * as solution from '#solutions/lab-16-register/register.ts';

export { CLUSTERS, solution };

/** Replicas that keep nothing over a crash. */
export const forgetful = (host) => solution.replica({ ...host, stored: undefined });

export const partsWith = (roles = {}) => ({ register: { ...solution, ...roles } });

export const runOf = (line, roles = {}, isByHand = false) => {
  const schedule = scheduleIn(CLUSTERS, line);
  const cluster = CLUSTERS.find(({ name }) => name === schedule.cluster);
  return play(cluster, (role) => partsWith(roles).register[role], schedule, isByHand);
};

export const textsOf = (lines) => lines.map(({ text }) => text);

/** The answers of lab 16, computed from the questions. A learner works them out by hand. */
import type { Explain, Trace, Version } from '#given/lab-16-register';

const newer = (a: Version, b: Version): Version =>
  b.count > a.count || (b.count === a.count && b.writer > a.writer) ? b : a;

export const trace: Trace = ({ versions, quorums }) => {
  const replicas = { ...versions };
  const query = (place: number): Version =>
    quorums[place]!.map((name) => replicas[name]!).reduce(newer);
  const first = query(0);
  for (const name of quorums[0]!) replicas[name] = first;
  return { first: first.value, count: query(1).count + 1, second: query(2).value };
};

export const explain: Explain = (fault, { reader, holder }) => {
  const [one, other] = ['s1', 's2', 's3'].filter((name) => name !== holder);
  const acknowledge =
    fault === 'counts-replies'
      ? [`round ann ${holder}`, `copy ${holder} ann`]
      : [`trip ${one} 1`, `round ann ${holder} ${one}`, `restart ${one}`];
  return [...acknowledge, `ask ${reader} read`, `round ${reader} ${one} ${other}`];
};

/** The chapter "Read and Write Quorums": a write quorum, and the read quorum that overlaps it least. */
import { box, circle, figure, text, WIDTH, type Point } from './parts/shapes.ts';

const [N, W] = [5, 3];
const GAP = 68;

const panel = (r: number, top: number): string[] => {
  const at = (replica: number, down = 0): Point => [
    WIDTH / 2 + (replica - (N - 1) / 2) * GAP,
    top + 68 + down,
  ];
  const outcome = r + W > N ? '> N: the read finds 5' : '= N: the read can miss 5';
  return [
    text([WIDTH / 2, top], `R + W = ${r} + ${W} ${outcome}`, 'strong'),
    box(at(-0.45, -50), at(W - 0.55, 22), 'area blue', 12),
    text(at(-0.3, -38), 'write quorum', 'start blue'),
    box(at(N - r - 0.45, -30), at(N - 0.55, 42), 'area amber dashed', 12),
    text(at(N - 0.7, 30), 'read quorum', 'end amber'),
    ...Array.from({ length: N }, (_, replica) => [
      text(at(replica, -19), `s${replica + 1}`),
      circle(at(replica, 3), 12, replica < W ? 'solid' : 'stroke'),
      replica < W ? text(at(replica, 3), '5', 'inverse strong') : text(at(replica, 3), '0'),
    ]).flat(),
  ];
};

/** The figure as SVG. */
export const draw = (): string =>
  figure('A read quorum that misses a write, and one that cannot', 280, [
    ...panel(N - W, 16),
    ...panel(N - W + 1, 158),
  ]);

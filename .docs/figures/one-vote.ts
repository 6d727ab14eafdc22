/** The page on consensus: two runs of PBFT's first vote, with different certificates and the same reports. */
import { quorumOf } from '../../reference/layers/swarm/quorum.ts';
import { createPbft } from '../../reference/swarm/consensus/pbft.ts';
import { createSharedKeys, createSignatures } from '../../reference/swarm/consensus/signing.ts';
import { box, circle, figure, text, WIDTH, type Point } from './parts/shapes.ts';

const AGENTS = [0, 1, 2, 3, 4, 5, 6];
const [LEADER, CUT_OFF, DENIER] = [0, 5, 6];

/** Plays view 1, in which the last two agents are shown this plan. Returns what each agent has stored. */
const play = (plan: string) => {
  const shown = [plan, 'a', 'a', 'b', 'b', plan, plan];
  const signatures = createSignatures(createSharedKeys(), AGENTS.length);
  const deliveries: (() => void)[] = [];
  const ignore = (): void => undefined;
  const start = (self: number, value: string) =>
    createPbft().start({
      ...signatures.signingOf(self, ignore),
      self,
      agents: AGENTS.length,
      votesMin: quorumOf(AGENTS.length).votesMin,
      timeoutRounds: Infinity,
      fanOut: 0,
      request: signatures.request(value),
      // A proposal reaches those who are shown its plan. Votes reach only the agent that is then cut off.
      broadcast(message): void {
        const receivers =
          message.type === 'pre-prepare' ? AGENTS.filter((to) => shown[to] === value) : [CUT_OFF];
        for (const to of receivers) deliveries.push(() => replicas[to]!.hear(self, message));
      },
      send: ignore,
      decide: ignore,
      enter: ignore,
      random: () => 0,
    });
  const replicas = shown.map((value, self) => start(self, value));
  // The leader equivocates: a second copy of it proposes the other plan.
  start(LEADER, plan === 'a' ? 'b' : 'a');
  for (const deliver of deliveries) deliver();
  return replicas.map(({ disk }) => disk);
};

const toneOf = (plan: string): string => (plan === 'a' ? 'blue' : 'amber');
const around = ([x, y]: Point, half: number, classes: string): string =>
  box([x - half, y - half], [x + half, y + half], classes, 1);

const panel = (plan: string, top: number): string[] => {
  const disks = play(plan);
  const { request, signatures } = disks[CUT_OFF]!.prepared!;
  const at = (agent: number, row: number): Point => [94 + agent * 46, top + 30 + row * 30];
  return [
    text([WIDTH / 2, top], `agent ${CUT_OFF} decides ${request.value}`, 'strong'),
    ...['agent', 'votes for', 'reports'].map((label, row) =>
      text([10, at(0, row)[1]], label, 'start'),
    ),
    ...signatures.map(({ signer }) => around(at(signer, 1), 11, `area ${toneOf(request.value)}`)),
    ...disks.flatMap(({ accepted }, agent) => {
      const { value } = accepted!.request;
      const isByzantine = agent === LEADER || agent === DENIER;
      const instead = { [LEADER]: '(silent)', [CUT_OFF]: '(cut off)', [DENIER]: 'none' }[agent];
      return [
        isByzantine ? around(at(agent, 0), 10, 'solid') : circle(at(agent, 0), 10, 'stroke'),
        text(at(agent, 0), String(agent), isByzantine ? 'inverse' : ''),
        agent === LEADER ? text(at(agent, 1), 'a,b') : text(at(agent, 1), value, toneOf(value)),
        text(at(agent, 2), instead ?? value, instead ? '' : `strong ${toneOf(value)}`),
      ];
    }),
  ];
};

/** The figure as SVG. */
export const draw = (): string =>
  figure('One vote is not enough for a view change', 290, [
    ...panel('a', 16),
    ...panel('b', 144),
    circle([28, 270], 9, 'stroke'),
    text([43, 270], 'honest', 'start'),
    around([110, 270], 9, 'solid'),
    text([125, 270], 'Byzantine', 'start'),
    around([212, 270], 9, 'area'),
    text([227, 270], `counted by agent ${CUT_OFF}`, 'start'),
  ]);

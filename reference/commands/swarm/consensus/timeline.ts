/**
 * Formats a run of `swarm algorithm` as lines: the messages and events of each round. Rounds without anything new share
 * a line.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import type { ConsensusHappening, RunRound } from '#reference/swarm/consensus/run.ts';
import { explained } from '../../../terminal/fitted.ts';
import { counted } from '../../../terminal/text.ts';
import { grouped } from '../chart.ts';

const LISTED_MAX = 4;

/** `agent 3`, `agents 1, 2`, or `40 agents`. */
export const agentsText = (agents: readonly AgentNumber[]): string =>
  agents.length > LISTED_MAX
    ? `${grouped(agents.length)} agents`
    : `${agents.length === 1 ? 'agent' : 'agents'} ${agents.toSorted((a, b) => a - b).join(', ')}`;

/** The rest of a sentence about agents. `view` is the algorithm's word for a view. */
const actionOf = (
  happening: Extract<ConsensusHappening, { agent: AgentNumber }>,
  view: string,
): string => {
  switch (happening.kind) {
    case 'view':
      return `started ${view} ${happening.view}`;
    case 'decision':
      return `decided ${JSON.stringify(happening.value)}`;
    case 'crash':
      return 'crashed';
    case 'restart':
      return 'restarted';
    case 'isolation':
      return 'is cut off, and all messages in flight are lost';
  }
};

const notesOf = (happenings: readonly ConsensusHappening[], view: string): string[] => {
  const ofNetwork: string[] = [];
  const agentsByAction = new Map<string, AgentNumber[]>();
  for (const happening of happenings) {
    if (happening.kind === 'calm') ofNetwork.push('the network is calm');
    else if (happening.kind === 'partition') {
      ofNetwork.push(
        `a partition separates ${agentsText(happening.apart)} until round ${happening.until}`,
      );
    } else {
      const action = actionOf(happening, view);
      agentsByAction.getOrInsert(action, []).push(happening.agent);
    }
  }
  return [
    ...ofNetwork,
    ...[...agentsByAction].map(([action, agents]) => `${agentsText(agents)} ${action}`),
  ];
};

/** A round stands alone if something happened in it, or if it has the first message of a type in its view. */
const groupsOf = (rounds: readonly RunRound[]): RunRound[][] => {
  const groups: RunRound[][] = [];
  const seen = new Set<string>();
  let wasNew = true;
  for (const round of rounds) {
    if (round.happenings.some(({ kind }) => kind === 'view')) seen.clear();
    const known = seen.size;
    for (const type of Object.keys(round.messages)) seen.add(type);
    const isNew = seen.size > known || round.happenings.length > 0;
    if (isNew || wasNew) groups.push([]);
    groups.at(-1)!.push(round);
    wasNew = isNew;
  }
  return groups;
};

const messagesOf = (group: readonly RunRound[]): string => {
  const counts = new Map<string, number>();
  for (const [type, count] of group.flatMap(({ messages }) => Object.entries(messages))) {
    counts.set(type, (counts.get(type) ?? 0) + count);
  }
  const texts = [...counts].map(([type, count]) => `${grouped(count)} ${type}`);
  return texts.join(', ') || 'no messages';
};

/** A long run shows its first and its last lines. */
const GROUPS_MAX = 40;

export const timelineOf = (rounds: readonly RunRound[], view: string): string[] => {
  const width = Math.max('round'.length, 2 * String(rounds.length).length + 1);
  const linesOf = (group: readonly RunRound[]): string[] => {
    const [first, last] = [group[0]!, group.at(-1)!];
    const label = first === last ? `${first.round}` : `${first.round}-${last.round}`;
    return [
      ...explained(label, messagesOf(group), width),
      ...notesOf(first.happenings, view).flatMap((note) => explained('', `> ${note}`, width)),
    ];
  };
  const groups = groupsOf(rounds);
  const heading = explained('round', 'messages that were sent', width);
  if (groups.length <= GROUPS_MAX + 1) return [...heading, ...groups.flatMap(linesOf)];
  const hidden = groups.slice(GROUPS_MAX / 2, -GROUPS_MAX / 2).flat().length;
  return [
    ...heading,
    ...groups.slice(0, GROUPS_MAX / 2).flatMap(linesOf),
    ...explained('...', `${counted(hidden, 'round', 'rounds')} more; "json" lists all`, width),
    ...groups.slice(-GROUPS_MAX / 2).flatMap(linesOf),
  ];
};

/** The buttons and texts of the `play` page for lab 15 (Raft): the timers of each server, and three clients. */
import { useState } from 'preact/hooks';
import { Buttons, Choice, momentsOf, type ButtonAction } from '#reference/picture/page/view.tsx';
import type { Recording } from '#reference/picture/recording.ts';
import { CLIENTS } from '../../raft-world/step.ts';
import { DECIDE } from '../guide.ts';
import { lettersOf } from '../letters.ts';
import type { Controls, Move, PanelProps } from './controls.ts';

/** The third payment in a row is beyond the credit limit. */
const AMOUNT = 5;

const guideOf = (recording: Recording): string => {
  const letters = lettersOf(recording);
  const first = letters.find(({ fate }) => fate === 'waits');
  if (first?.said.type === 'RequestVote' && recording.events.every(({ on }) => on !== 'hear')) {
    return `${first.from} has timed out and asks for votes. Deliver a message, or lose it, and see what the servers do.`;
  }
  if (first) return DECIDE;
  if (letters.length > 0) return 'A delayed message takes half a second. Let time pass.';
  const { nodes } = momentsOf(recording).moments.at(-1)!;
  return nodes.some(({ runs, replica }) => runs && replica?.role === 'leader')
    ? 'Give a leader a command, let a client pay, cut a connection or stop a server.'
    : 'No server leads. Let one time out, or let time pass.';
};

const Clients = ({ recording: { names, events }, from, act }: PanelProps) => {
  const [chosen, choose] = useState(0);
  const server = names[chosen]!;
  const next = events.filter(({ on }) => on === 'step')[from];
  const past = next ? events.slice(0, events.indexOf(next)) : events;

  const actionsOf = (client: string, payee: string): readonly ButtonAction[] => {
    const last = past.findLast(
      (event) => (event.on === 'invoke' || event.on === 'return') && event.node === client,
    );
    const isWaiting = last?.on === 'invoke';
    const action = (label: string, step: string, off: boolean): ButtonAction => ({
      label,
      name: `${label} as ${client} at ${server}`,
      off,
      run: () => act(`${step} at ${server}`),
    });
    return [
      action(`Pay ${payee} ${AMOUNT}`, `pay ${client} ${payee} ${AMOUNT}`, isWaiting),
      action('Read', `read ${client}`, isWaiting),
      action('Retry', `retry ${client}`, !isWaiting),
    ];
  };

  return (
    <section class="clients" aria-label="Clients">
      <div>
        <h2>Clients send to</h2>
        <Choice label="Clients send to" options={names} chosen={chosen} choose={choose} />
      </div>
      {CLIENTS.map((client, place) => (
        <div key={client}>
          <span>{client}</span>
          <Buttons actions={actionsOf(client, CLIENTS[(place + 1) % CLIENTS.length]!)} />
        </div>
      ))}
    </section>
  );
};

export const RAFT: Controls = {
  guideOf,
  endingOf: () =>
    'A time without faults: waiting messages arrive, all links work, and stopped servers stay stopped. The others must make progress.',
  waits: [
    { label: 'Wait 0.1 s', key: '0', steps: ['wait 0.1'] },
    // A second has ten heartbeats for each follower, which are too many to decide about.
    {
      label: 'Run 1 s',
      name: 'Run 1 s, in which no message waits',
      key: '1',
      steps: ['release', 'wait 1', 'hold'],
    },
  ],
  ofNode({ name, runs, replica }) {
    const leads = runs && replica?.role === 'leader';
    const action = (label: string, verb: string, off = false): Move => ({
      label,
      name: `${label}: ${name}`,
      off,
      steps: [`${verb} ${name}`],
    });
    return [
      leads ? action('Heartbeat', 'heartbeat') : action('Time out', 'timeout', !runs),
      action('Propose', 'propose', !leads),
      runs ? action('Stop', 'stop') : action('Restart', 'restart'),
    ];
  },
  Panel: Clients,
};

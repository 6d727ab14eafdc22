/** The lines that `node` commands print about joining: for a newcomer who waits for admission, and for the stewards. */
import type { Node } from '#contracts/node.ts';
import { replaceAdvice } from '#reference/operations/joining/fingerprint.ts';
import { waitingText } from '#reference/operations/joining/not-served.ts';
import {
  newcomerView,
  openRequestCount,
  requestsText,
  TO_LIST,
} from '#reference/operations/joining/requests.ts';
import type { Flag, Waiting, WaitingList } from '#reference/operations/joining/waiting.ts';
import { table } from '#reference/terminal/text.ts';

/**
 * How long a new node waits for a first peer, and then for that peer's records, before it prints advice on admission.
 */
const FIRST_PEER_MS = 3_000;
const CATCHING_UP_MS = 15_000;

/**
 * Prints advice after the start if the node's owner is not a member. It first syncs with the peers, because a steward
 * may have admitted the key long ago.
 */
export const adviseNewcomer = async (node: Node, print: (line: string) => void): Promise<void> => {
  if (!newcomerView(node).newcomer) return;
  // A wait is rejected only if the node has ended.
  const sync = (timeoutMs: number) => node.sync(timeoutMs).catch(() => undefined);
  const first = await sync(FIRST_PEER_MS);
  const report = first?.ahead.length ? await sync(CATCHING_UP_MS) : first;
  const { newcomer } = newcomerView(node);
  if (report && newcomer) print(waitingText(newcomer.fingerprint));
};

export const requestLines = (count: number): readonly string[] =>
  count > 0 ? [`${requestsText(count)} ${TO_LIST}`] : [];

/** The line about open requests to join, which a steward's node prints at its start. */
export const stewardLines = (node: Node): readonly string[] =>
  node.council.view().isSteward ? requestLines(openRequestCount(node)) : [];

const FLAGS: { readonly [Each in Flag]: string } = {
  same_name: 'same name as another key',
  name_taken: 'a member has this name',
  asked_again: 'asked more than once',
};

const remarksOn = ({ flags, hasBalance }: Waiting): string | null =>
  [
    ...(hasBalance ? ['has a balance'] : []),
    ...(flags.length > 0 ? [`WARNING: ${flags.map((flag) => FLAGS[flag]).join('; ')}`] : []),
  ].join('; ') || null;

const howToAdmit = ({ waiting }: WaitingList): readonly string[] => [
  'Anybody can wish for any name. Ask each person for their fingerprint, then propose one or several:',
  '    npm run node council propose member FINGERPRINT,FINGERPRINT',
  ...(waiting.some(({ name, flags }) => name === null || flags.length > 0)
    ? [
        'To choose the name yourself:',
        '    npm run node council propose member FINGERPRINT name NAME',
      ]
    : []),
];

/**
 * The advice for a newcomer who asks for a member's name, and may have lost a key. With several such names, it says
 * `NAME`.
 */
const howToReplace = ({ waiting }: WaitingList): readonly string[] => {
  const [member, other] = new Set(waiting.flatMap(({ namesake }) => namesake ?? []));
  if (member === undefined) return [];
  const [advice, command] = replaceAdvice(other === undefined ? member : 'NAME');
  return [advice, `    ${command}`];
};

export const waitingLines = (list: WaitingList): readonly string[] => {
  const { waiting, isFull, isSteward, running } = list;
  const rows = waiting.map((each) => [each.fingerprint, each.name ?? '(none)', remarksOn(each)]);
  return [
    ...(rows.length > 0 ? table(['fingerprint', 'wished name', ''], rows) : ['nobody waits']),
    ...(waiting.some(({ hasBalance }) => hasBalance)
      ? ['A key cannot see or spend its balance until it is admitted.']
      : []),
    ...(running ? [] : ['New requests arrive only while this node runs: npm run node start']),
    ...(isSteward && rows.length > 0 ? [...howToAdmit(list), ...howToReplace(list)] : []),
    ...(isFull
      ? [
          'The list is full, so requests may be missing. A steward can admit anybody by the whole DID: npm run node council propose member DID name NAME',
        ]
      : []),
  ];
};

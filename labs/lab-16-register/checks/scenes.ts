/**
 * The scenes (fixed schedules) of the checks of lab 16 (replicated register). They do not refer to the content of any
 * message. Only a scene that ends with `calm` demands answers: that step ends the faults, and finishes with a read by
 * cleo.
 *
 * Brackets mark a scene's fault. The _control_ is the same scene without those steps, or with the steps after the `|`.
 * If the control fails too, the scene shows the mistake of an earlier check.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import { restart } from '#labs/harness/protocol-world/stretch.ts';

/** Returns the steps that run these requests one after the other, without a fault. */
export const inTurn = (...requests: readonly string[]): string =>
  requests.map((request) => `ask ${request}, release`).join(', ');

/** Returns the steps of a request that reaches only these replicas. None of its messages stays in the network. */
export const among = (request: string, replicas: string): string => {
  const [client] = request.split(' ');
  return `ask ${request}, exchange ${client} ${replicas}, drop ${client}`;
};

export const reads = (...quorums: readonly string[]): string =>
  quorums.map((quorum) => among('cleo read', quorum)).join(', ');

/** ann's write has had its first round. */
export const BEGUN = 'ask ann write 5, round ann s1 s2';
/** s3 has missed a finished write. */
export const WRITTEN = among('ann write 5', 's1 s2');
const BOTH_WAYS = ['ann', 'ben'].map((one, place, both) => [one, both[1 - place]!] as const);

export const LAST_WRITE: readonly Scene[] = [
  `${inTurn('ann read', 'ann write 5', 'ben read')}, calm`,
  `skew ann 2, ${inTurn('ann write 5', 'ben write 7', 'ben read')}, calm`,
  `${inTurn('ben write 8', 'ben write 7', 'ann write 5', 'ben read', 'cleo write 0')}, calm`,
  `5 replicas: ${inTurn('ann write 5', 'ben write -7', 'ann write 5')}, calm`,
  // The tenth write has a count with two digits.
  `${inTurn(...Array.from({ length: 11 }, (_, at) => `ann write ${at + 1}`))}, calm`,
];

/** These scenes test the main idea of the lab, majorities. A program that lacks it fails every check from 16.2 on. */
const MAJORITY: readonly Scene[] = [
  `ask ann write 5, exchange ann s1, ask ben read, exchange ben s3 s2`,
  `${WRITTEN}, ask ben read, exchange ben s3`,
  ...['s1', 's2', 's3'].map((down) => `stop ${down}, ask ann write 5, calm ${down}`),
];

export const QUORUMS: readonly Scene[] = [
  ...MAJORITY,
  `${BEGUN}, round ann s1, ${reads('s2 s3')}`,
  ...['s2 s3', 's3 s2'].flatMap((quorum) => [
    `${WRITTEN}, ${reads(quorum)}`,
    `${among('ben write 4', 's1 s2')}, ${among('ben write 5', 's1 s2')}, [${among('ann write 7', quorum)}|${among('ann write 7', 's1 s2 s3')}], calm`,
  ]),
  `4 replicas: ${WRITTEN}, ${reads('s3 s4')}`,
  `5 replicas: ask ann write 5, round ann s1 s2 s3, round ann s1 s2, ${reads('s3 s4 s5')}`,
  `5 replicas: ${among('ann write 5', 's1 s2 s3')}, ${reads('s4 s5', 's4 s3 s5')}`,
  '4 replicas: stop s1, ask ann write 5, calm s1',
  '5 replicas: stop s2, stop s5, ask ann write 5, calm s2 s5',
  'ask ann write 5, drop ann, calm',
  `${BEGUN}, drop ann, stop s1, calm s1`,
  `${BEGUN}, pass ann s1, pass ann s2, drop ann, stop s3, calm s3`,
  `${WRITTEN}, ask ben read, round ben s2 s3, drop ben, wait 3, drop ben, wait 3, drop ben, calm`,
  // A retry timeout that doubles without a limit misses the ten seconds of `calm` after one of these waits.
  ...[20, 30].map((seconds) => `ask ann read, wait ${seconds}, drop ann, calm`),
];

/** Only s1 has ann's write. In the control, the write is finished. */
const HALF_WRITTEN = `${BEGUN}, [pass ann s1|exchange ann s1 s2]`;
/** Two writers have found the same count. In the control, ann finishes first. */
const TIED = `${BEGUN}, [|exchange ann s1 s2], ask ben write 7, round ben s2 s3`;
const ORDERS = ['123', '132', '213', '231', '312', '321'].map((order) =>
  order.split('').map((digit) => `s${digit}`),
);

export const OVERLAP: readonly Scene[] = [
  `${HALF_WRITTEN}, ask ben read, exchange ben s1 s2, ask cleo read, exchange cleo s2 s3`,
  `${HALF_WRITTEN}, ask ben read, round ben s2 s1, round ben s1, ${reads('s3 s2')}`,
  `5 replicas: ask ann write 5, round ann s1 s2 s3, round ann s1 s2 [|s3], ${reads('s1 s2 s3', 's3 s4 s5')}`,
  `ask ann write 5, exchange ann s1 s2, [|drop ann], ${among('ben write 7', 's2 s3')}, round ann s3, ${reads('s1 s3')}`,
  // Equal values can come from different writes.
  `${WRITTEN}, ${among('ben write 7', 's1 s3')}, ${HALF_WRITTEN}, ${reads('s1 s2', 's2 s3')}`,
  `${HALF_WRITTEN}, ${among('ben write 5', 's1 s2')}, ${reads('s2 s3')}`,
  `${inTurn('ben write 7')}, ${HALF_WRITTEN.replace('write 5', 'write 0')}, ${reads('s1 s2', 's2 s3')}`,
  // A read meets a newer write only in its second round.
  `${among('cleo write 7', 's1 s2')}, ask ben read, round ben s2 s3, ${HALF_WRITTEN}, exchange ben s1 s3, ${reads('s2 s3')}`,
  // Which mistake shows depends on the order in which the writes arrive, and then the replies.
  ...ORDERS.flatMap(([a, b, c]) =>
    ['exchange ann s1 s2, exchange ben s2 s3', 'exchange ben s2 s3, exchange ann s1 s2'].map(
      (writes) => `${TIED}, ${writes}, ${reads(`${a} ${b}`, `${c} ${a}`, `${b} ${c}`)}`,
    ),
  ),
  ...ORDERS.filter(([, , c]) => c === 's3').map(
    ([a, b]) => `${TIED}, round ann s1, round ben s2, ${reads('s1 s2', `${a} s3`, `${b} s3`)}`,
  ),
  // The write-back of a slow read must not make its old value the newest again.
  ...BOTH_WAYS.map(
    ([reader, writer]) =>
      `${among('cleo write 5', 's1 s2')}, ask ${reader} read, round ${reader} s2 s3, [|exchange ${reader} s2 s3], ${among(`${writer} write 7`, 's1 s2 s3')}, exchange ${reader} s2 s3, ${reads('s2 s3')}`,
  ),
  // The write-back must not win a tie for its value either, whichever way the names of writers are ordered.
  ...[
    ['ann', 'cleo'],
    ['cleo', 'ann'],
  ].map(
    ([writer, reader]) =>
      `ask ${writer} write 5, round ${writer} s1 s2, [|exchange ${writer} s1 s2], ask ben write 7, round ben s1 s2, round ${writer} s1 s2, ask ${reader} read, round ${reader} s1 s3, exchange ben s1 s2, drop ben, ${among('ben read', 's1 s2')}, exchange ${reader} s1 s2, ${among('ben read', 's1 s2')}`,
  ),
  ...MAJORITY,
];

/** The last two messages of s1 and s2 to this client arrive again. */
const oldReplies = (client: string): string =>
  [' 2', ''].map((count) => `copy s1 ${client}${count}, copy s2 ${client}${count}`).join(', ');

export const OLD_NEWS: readonly Scene[] = [
  `${inTurn('ben read', 'ann write 5')}, ask ben read, [${oldReplies('ben')}], release`,
  `${BEGUN}, round ann s1, [copy s1 ann], ${reads('s2 s3')}`,
  `${WRITTEN}, ask ben read, round ben s3, [copy s3 ben], exchange ben s3 s2`,
  `${inTurn('ann write 7')}, ${BEGUN}, [${oldReplies('ann')}], ${reads('s2 s3')}`,
  `ask ann write 5, pass ann s3, round ann s1 s2, [pass s3 ann, copy s1 ann], ${reads('s2 s3')}`,
  `${among('ben read', 's1 s2 s3')}, ${among('ann write 5', 's2 s3')}, ask ben read, [copy s2 ben 2, copy s2 ben], exchange ben s1 s2`,
  // A write that began again after a timeout would take effect twice.
  `${BEGUN}, round ann s1, ${reads('s1 s2')}, ${among('ben write 7', 's1 s2 s3')}, [drop ann, wait 4], exchange ann s2 s3, ${reads('s2 s3')}`,
  ...MAJORITY,
];

/** After a crash, ann chooses the same count as in her unfinished write. In the control, ben chooses that count. */
const WRITES_AGAIN = `drop ann, [restart ann, ${among('ann write 7', 's2 s3')}|${among('ben write 7', 's2 s3')}]`;
const TIED_WRITES = `${BEGUN}, ask ben write 7, round ben s2 s3, exchange ann s1 s2, exchange ben s2 s3`;
const HALF_DONE = [
  `${BEGUN}, round ann s1, [stop ann]`,
  `[${restart('ann')}], ask ann write 5, round ann s1, [trip ann 1], round ann s2, round ann s1, [stop ann]`,
];

export const CRASHES: readonly Scene[] = [
  `${BEGUN}, [trip s2 1], exchange ann s1 s2, [restart s2], ask cleo read, exchange cleo s2 s3`,
  `${inTurn('ann write 4')}, ${among('ben write 5', 's1 s2')}, [${restart('s2')}], ${reads('s3 s2')}`,
  `${BEGUN}, pass ann s1, ${reads('s1 s2')}, [${restart('s2')}], ${reads('s2 s3')}`,
  `ask ann write 5, exchange ann s1 s2, ${among('ben write 7', 's2 s3')}, round ann s3, [${restart('s3')}], ${reads('s3 s1')}`,
  ...HALF_DONE.flatMap((first) =>
    [
      ['s1 s2', 's3 s2'],
      ['s2 s1', 's2 s3'],
    ].map((quorums) => `${first}, ${WRITES_AGAIN}, ${reads(...quorums)}`),
  ),
  ...['', restart('ben')].map(
    (first) =>
      `[${first}], ${inTurn('ben read', 'ann write 5')}, [${restart('ben')}], ask ben read, ${oldReplies('ben')}, release`,
  ),
  `${inTurn('ann write 7')}, [${restart('ann')}], ${BEGUN}, ${oldReplies('ann')}, ${reads('s2 s3')}`,
  `[trip ben 1], ask ben read, pass ben s1, [${restart('ben')}|exchange ben s2 s3], ${WRITTEN}, ask ben read, pass s1 ben, exchange ben s3 s2`,
  // After a restart, s2 must still know which of two tied writes it has.
  ...['s1 s2', 's2 s1'].flatMap((quorum) =>
    [quorum.replace('s1', 's3'), 's1 s3'].map(
      (second) =>
        `${TIED_WRITES}, ${reads('s3 s2')}, [${restart('s2')}, ${restart('s3')}], ${reads(quorum, second)}`,
    ),
  ),
  `${inTurn('ann write 5')}, [stop s1, stop s2, stop s3, stop cleo], calm`,
  ...MAJORITY,
];

/**
 * The scenes (fixed schedules) of the checks of lab 17 (two-phase commit). They do not refer to the content of any
 * message. Only a `calm` demands answers: that step ends the faults, and finishes with reads of all accounts. A payment
 * between two `calm` steps is undisturbed, and must commit if it is covered (within the payer's credit limit).
 *
 * Brackets mark a scene's fault. The _control_ is the same scene without those steps, or with the steps after the `|`.
 * If the control fails too, the scene shows the mistake of an earlier check.
 */
import type { Scene } from '#labs/harness/protocol-world/inputs.ts';
import { restart } from '#labs/harness/protocol-world/stretch.ts';
import {
  again,
  alone,
  bothWays,
  DECIDED,
  DOOMED,
  HALF_TOLD,
  IN_DOUBT,
  NODES,
  PAID,
  PAY,
  POWER_CUT,
  times,
  TRIPPED,
  upTo,
} from './stories.ts';

/**
 * These scenes test the main idea of the lab, voting. A program that always aborts, or needs no yes from the payer's
 * shard, fails every check.
 */
const VOTING: readonly Scene[] = [alone('c1 pay ann dora 5'), `${DOOMED}, calm`];

export const VOTES: readonly Scene[] = [
  ...VOTING,
  alone('c1 pay dora ann 11', 'c1 pay ann dora 11', 'c1 pay ann dora 10'),
  alone('c1 pay ann dora 7', 'c1 pay ann eli 4', 'c1 pay ann eli 3'),
  alone('c1 pay dora ann 4', 'c2 pay ann eli 14', 'c1 pay eli ben 24'),
  alone('c1 pay ann ben 4', 'c1 pay ann ben 7', 'c2 pay eli dora 3'),
  // A payee at the limit can be paid.
  alone('c1 pay dora eli 10', 'c1 pay ann dora 2'),
  // The tenth payment has a count with two digits.
  `${times(10, 'ask c1 pay ann dora 1, release')}, calm, ${alone('c1 pay eli ben 2')}`,
];

export const AT_MOST_ONCE: readonly Scene[] = bothWays([
  `${PAID}, [${again('c1 hill', 2)}], calm`,
  `${PAID}, [copy c1 valley], calm`,
  `${PAID}, [copy c1 valley 2], calm`,
  ...['copy c1 hill 4', again('c1 hill', 6)].map(
    (old) => `${PAID}, ask c1 pay ann dora 2, release, [${old}], calm`,
  ),
  `${times(8, 'ask c1 pay ann dora 1, release')}, [copy c1 hill 16], calm`,
  `${PAID}, wait 20, [${again('c1 hill', 2)}], calm`,
  `${PAY}, [twice c1 valley, twice c1 hill], calm`,
  `${DOOMED}, [copy hill c1], calm`,
  `${DOOMED}, [twice c1 valley, lose valley c1], calm`,
  `${DECIDED}, [copy valley c1, lose c1 valley], calm`,
  `${PAY}, round c1 valley, [copy valley c1, lose c1 hill], calm`,
  `${PAY}, round c1 valley, [copy c1 valley, pass valley c1], calm`,
  // The votes and the decision of one payment arrive again during the next payment.
  `${PAID}, ask c1 pay ann dora 7, [${again('valley c1', 2)}], round c1 hill, calm`,
  `${PAID}, ask c1 pay ann dora 7, round c1 hill, [copy valley c1 2], calm`,
  `${PAID}, ask c1 pay ann dora 7, pass c1 hill, [copy c1 hill], calm`,
  `${PAID}, ask c1 pay ann dora 2, round c1 valley, round c1 hill, pass c1 valley, [${again('hill c1', 3)}, drop hill], calm`,
  `${PAY}, [drop c1], calm`,
  `${PAY}, round c1 valley, [lose c1 hill], calm`,
  `${IN_DOUBT}, [lose hill c1], calm`,
  `${DECIDED}, [lose c1 hill], calm`,
  `${DECIDED}, pass c1 valley, pass c1 hill, [drop c1], calm`,
  // A coordinator that has answered must still send its decision to the shard `hill` during the next payments.
  `${HALF_TOLD}, ${times(3, 'ask c1 pay ben ann 1, exchange c1 valley')}, calm`,
  `${HALF_TOLD}, ask c1 pay ben eli 3, round c1 valley hill, pass c1 hill 2, round c1 hill, calm`,
  `${HALF_TOLD}, ask c1 pay ben eli 3, exchange c1 valley hill, calm, [copy c1 hill 3], calm`,
  `${HALF_TOLD.replaceAll('c1', 'c2')}, calm`,
  // A payment within one shard meets the same faults.
  ...['pass c1 valley, drop c1', 'twice c1 valley'].map(
    (fault) => `ask c1 pay ann ben 4, [${fault}], calm`,
  ),
  // The shards may talk to each other.
  `${PAY}, pass c1 valley, [wait 1], round valley hill, calm`,
  // A shard must not give up, and a timeout that doubles needs a limit.
  ...[3, 20, 50].map((time) => `${DECIDED}, round c1 valley, [wait ${time}, drop hill], calm`),
  // One shard may inquire while the other's vote is late. The timeouts are the learner's own.
  ...[0.1, 0.25, 0.5, 1, 2, 4].map(
    (time) => `${IN_DOUBT}, [wait ${time}], round valley c1, round c1 valley, calm`,
  ),
  ...VOTING,
]);

/** A second payment overlaps with the first. In the control, the first has ended. */
const meeting = (first: string, second: string): Scene[] =>
  [
    'round c1 valley, round c2 valley',
    // Each payment holds one shard, and needs the other.
    'pass c1 valley, pass c2 hill',
    'pass c2 valley, pass c1 hill',
  ].map((order) => `ask c1 pay ${first}, [|release], ask c2 pay ${second}, ${order}, calm`);

export const OVERLAP: readonly Scene[] = bothWays([
  ...meeting('ann dora 7', 'ann eli 6'),
  `${DECIDED}, [pass c1 valley|release], ask valley read ann, ask hill read dora, calm`,
  `${DECIDED}, [pass c1 hill|release], ask hill read dora, ask valley read ann, calm`,
  `${IN_DOUBT}, [|release], ask hill read dora, ask hill read eli, ask hill read dora, calm`,
  // These reads must not see a payment that then aborts, and must be answered when it ends.
  'ask c1 pay ann dora 11, pass c1 hill, [|release], ask hill read dora, calm',
  `ask c1 pay dora ann 11, pass c1 valley, [|release], ${times(3, 'ask valley read ann')}, calm`,
  ...meeting('ann dora 5', 'dora ann 3'),
  ...meeting('ann dora 5', 'ben dora 3'),
  ...meeting('ann dora 5', 'ben eli 3'),
  ...meeting('ann ben 7', 'ann dora 6'),
  // The amount of a payment that has not committed must not cover another payment.
  'ask c1 pay ann dora 11, pass c1 hill, [|release], ask c2 pay dora eli 15, exchange c2 hill, calm',
  // The end of one payment must not release the lock of another, whether a payment or a read waits for it.
  ...['ann ben 11', 'ben eli 2'].map(
    (other) =>
      `${DECIDED}, [pass c1 hill|release], ask hill read dora, ask valley read ann, ask c2 pay ${other}, ${times(2, 'round c2 valley, round c2 hill')}, calm`,
  ),
  ...['ann ben 11', 'ben ann 2'].map(
    (other) =>
      `${IN_DOUBT}, [|release], ask c2 pay ${other}, exchange c2 valley, round c1 hill, round c1 hill, ask hill read dora, ask valley read ann, calm`,
  ),
  'ask c1 pay ann ben 11, round c1 valley, [|release], ask c2 pay ann dora 5, round c2 hill, round c2 valley, round c2 hill, pass c1 valley, ask hill read dora, ask valley read ann, calm',
  `${DECIDED}, [|release], ask hill read dora, ask c2 pay ben eli 2, exchange c2 valley hill, calm`,
  // A shard that has voted yes keeps its lock against a later payment, and against a read that has waited for a long
  // time.
  'ask c2 pay ann dora 5, round c2 valley, round c2 hill, [|release], ask c1 pay ben dora 2, pass c1 hill, calm',
  `${DECIDED}, round c1 valley, [ask hill read dora], wait 50, drop hill, calm`,
  // A shard may prepare several payments for one account, and a read may ask the coordinator.
  `${PAY}, exchange c1 valley hill, [|release], ask c2 pay ben dora 3, exchange c2 valley hill, ask hill read dora, calm`,
  `${times(3, 'ask c1 pay ann dora 4, exchange c1 valley hill, [|release]')}, calm`,
  `${PAY}, pass c1 valley, pass c1 hill, [|release], ask hill read dora, pass hill c1 2, pass c1 hill, pass valley c1, pass hill c1, ask hill read dora, copy c1 hill, calm`,
  // An abort must reach a shard that has locked, also if it is lost, or arrives before the prepare.
  `${IN_DOUBT}, [wait 5, drop c1], calm, ${alone('c2 pay ann dora 2')}`,
  `ask c1 pay ann dora 11, round c1 valley, [pass c1 hill 2, pass hill c1], calm, ${alone('c2 pay ann dora 2')}`,
  `${DOOMED}, release, [${again('c1 hill', 2)}, copy c1 hill 2], calm`,
  ...VOTING,
]);

export const CRASHES: readonly Scene[] = bothWays([
  `${DECIDED}, pass c1 valley, [${restart('hill')}], calm`,
  `${PAY}, calm, [${POWER_CUT}], calm`,
  ...TRIPPED.map((story) => `${story}, calm`),
  ...upTo(4).map(
    (actions) => `${IN_DOUBT}, [trip c1 ${actions}], pass hill c1, lose c1 hill, calm`,
  ),
  // A restarted coordinator must deal with the messages and the yes votes of its last payment.
  ...[1, 2].map(
    (actions) =>
      `[trip c1 ${actions}], ${PAY}, pass c1 valley, [restart c1|release], ask c1 pay ben eli 3, calm`,
  ),
  `${IN_DOUBT}, [${restart('c1')}|release], ask c1 pay ben eli 3, calm`,
  `${PAID}, [${restart('c1')}], ask c1 pay ben eli 3, ${again('valley c1', 2)}, calm`,
  `${DECIDED}, round c1 valley, drop hill, [${restart('c1')}], calm`,
  `${DECIDED}, round c1 valley, [${restart('c1')}], drop c1, ask c1 pay ben eli 3, calm`,
  `${DECIDED}, round c1 valley, drop hill, [stop c1], wait 50, drop hill, calm`,
  `${IN_DOUBT}, drop hill, [stop c1], wait 50, drop c1, calm`,
  // A restarted shard still has its locks, and still knows what it has applied.
  `${DECIDED}, pass c1 valley, [${restart('hill')}], ask valley read ann, ask hill read dora, calm`,
  `${IN_DOUBT}, [${restart('valley')}], ask c2 pay ann ben 7, exchange c2 valley, calm`,
  `${PAID}, [${restart('hill')}], ${again('c1 hill', 2)}, calm`,
  ...NODES.map((node) => `${DECIDED}, [${restart(node)}, ${restart(node)}], calm`),
  ...VOTING,
]);

/** c1 crashes while its payment is in doubt, at whichever shard it asks first. A correct program can only wait. */
const STOPPED = `${PAY}, pass c1 valley, pass c1 hill, stop c1`;
const READS_WAIT = 'ask valley read ann, ask hill read dora, wait 1';
export const BLOCKED = `${STOPPED}, ${READS_WAIT}`;

/** The faults end, and then a new payment needs the same accounts. */
const NEW_PAYMENT = `calm, ${alone('c1 pay dora ann 3')}`;

export const RECOVERY: readonly Scene[] = bothWays([
  // Nothing is demanded while c1 is down. The lab's goal, which earns no points, is that c2's payment commits.
  `${STOPPED}, ask c2 pay ben eli 2, release, ${READS_WAIT}`,
  `${IN_DOUBT}, [stop c1], ${NEW_PAYMENT}`,
  // An abort must survive a crash too. So must an unfinished payment after which the coordinator has begun another.
  `${DOOMED}, round c1 valley, drop c1, [stop c1], calm`,
  `${DOOMED}, release, [stop hill], calm`,
  'ask c1 pay ann dora 11, round c1 valley, pass c1 hill 2, pass hill c1, [stop hill], calm',
  `${DECIDED}, round c1 valley, drop hill, ask c1 pay ben ann 2, [stop c1], calm`,
  // A message of the restarted c1 overtakes its earlier prepare.
  `${PAY}, [${restart('c1')}], pass c1 valley 2, pass valley c1, pass c1 valley, calm`,
  ...NODES.flatMap((node) => [
    `${IN_DOUBT}, drop c1, [stop ${node}], ${NEW_PAYMENT}`,
    `${DECIDED}, drop c1, [stop ${node}], ${NEW_PAYMENT}`,
    `${PAID}, [stop ${node}], ${NEW_PAYMENT}`,
    // What a node sends at its restart can be lost too.
    `${DECIDED}, drop c1, [${restart(node)}], drop c1, calm`,
  ]),
  ...TRIPPED.map((story) => `${story}, ${NEW_PAYMENT}`),
  `${IN_DOUBT}, [stop c1], wait 30, drop c1, ${NEW_PAYMENT}`,
  `${IN_DOUBT}, [${POWER_CUT}], drop c1, ${NEW_PAYMENT}`,
  // A program without a disk has no lock left, but it has not recovered.
  `${PAID}, ${POWER_CUT}, calm`,
  ...VOTING,
]);

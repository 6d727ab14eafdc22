/**
 * Adapts `node council propose` to a running node of an earlier version. Such a node uses 100 and 1000 for credit
 * limits that a proposal leaves out, whatever limits the founders have.
 */
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { runningOr } from '#reference/daemon/ask.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { callNode } from '#reference/daemon/serving/client.ts';
import {
  BASELINE_DEFAULT,
  CAP_DEFAULT,
  defaultTerms,
} from '#reference/operations/credit/defaults.ts';
import type { ParamsOf } from '#reference/operations/methods.ts';

type Wish = ParamsOf<'council.propose'>;

const isOlderRunning = (home: Home): Promise<boolean> =>
  runningOr(
    home,
    async (control) => {
      const status = await callNode(control, 'council.status', {});
      return status.ok && !('shortfalls' in status.value);
    },
    () => Promise.resolve(false),
  );

const hasLowerLimits = async (home: Home): Promise<boolean> => {
  const { readHomeNetwork } = await import('#reference/daemon/home/key-and-genesis.ts');
  const { currencies, grants } = (await readHomeNetwork(home)).genesis;
  return grants.some((grant) => {
    const { baseline, cap } = defaultTerms(currencies.find(({ name }) => name === grant.currency)!);
    return grant.baseline < baseline || grant.cap < cap;
  });
};

/**
 * The proposal in the form that the running node accepts. Refuses it if that node would give more credit than the
 * founders have.
 */
export const forRunningNode = async (
  home: Home,
  wish: Wish,
): Promise<Outcome<Wish, 'method_unknown'>> => {
  if (wish.kind !== 'grant' && wish.kind !== 'member' && wish.kind !== 'members')
    return accepted(wish);
  const isComplete = wish.baseline !== undefined && wish.cap !== undefined;
  if (isComplete || !(await isOlderRunning(home))) return accepted(wish);
  if (await hasLowerLimits(home)) {
    return refused(
      'method_unknown',
      'the running node is of an earlier version, and would give more credit than the founders have. Add "baseline AMOUNT cap AMOUNT", or start the node again',
    );
  }
  const { baseline = String(BASELINE_DEFAULT), cap = String(CAP_DEFAULT) } = wish;
  return accepted(wish.kind === 'grant' ? { ...wish, baseline, cap } : wish);
};

/**
 * The options `shared` and `unshared` of `node start`, which turn peer exchange on and off, and the lines that inform
 * the owner. The choice holds for later starts.
 */
import { Fault } from '#contracts/faults.ts';
import type { OptionSpec, ParsedArgs } from '#reference/terminal/words.ts';

export const sharingWords: OptionSpec = {
  unshared: {
    summary: 'from now on, hides its address from other members, and dials no learned address',
    mayBeValue: true,
  },
  shared: { summary: 'undoes "unshared"', mayBeValue: true },
};

export interface Sharing {
  readonly isShared: boolean;
  /** The owner has not been told that members see the address. */
  readonly isNews: boolean;
  /** The value of `isShared` for `start.json`. */
  readonly toRemember: boolean | undefined;
}

/** `remembered` is the value in `start.json`. Throws Fault `usage`. */
export const sharingOf = ({ values }: ParsedArgs, remembered: boolean | undefined): Sharing => {
  const [isOn, isOff] = [values.has('shared'), values.has('unshared')];
  if (isOn && isOff) throw new Fault('usage', 'expected "shared" or "unshared", got both');
  const chosen = isOn || isOff ? isOn : remembered;
  const isShared = chosen ?? true;
  // A start with `json` prints no notice, so that is left to a later start.
  const toRemember = values.has('json') ? chosen : isShared;
  return { isShared, isNews: isShared && remembered !== true, toRemember };
};

export const sharingLines = ({ isShared, isNews }: Sharing): readonly string[] => {
  if (!isShared) return ['This node does not share its address. To share it, start with "shared".'];
  return isNews
    ? [
        'Members will see this address, so that no single node has to stay on. To turn that off, start with "unshared".',
      ]
    : [];
};

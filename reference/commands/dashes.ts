/**
 * Handles flags with dashes for the kit's commands, and detects a flag that npm has taken for itself.
 *
 * `npm run sim --seed 7` starts the program with `sim 7`: npm keeps the flag as the variable `npm_config_seed`, and
 * leaves its value among the arguments. This file reconstructs the command that was meant.
 */
import { Fault } from '#contracts/faults.ts';
import { kitVersion } from '#start/version.mjs';
import { quoted } from '../terminal/text.ts';
import { withoutValueMark, type Flags, type OptionSpec } from '../terminal/words.ts';

type Environment = { readonly [name: string]: string | undefined };

const VARIABLE = 'npm_config_';

/**
 * Variables that npm gives every script, and some that people set permanently in their `.npmrc`. They are never read as
 * options of the kit, although the kit has the options `audit` and `key`. A variable that is missing here makes every
 * start load all commands, which doubles its time.
 */
const NO_TRACE: ReadonlySet<string> = new Set(
  `
  cache global_prefix globalconfig init_module local_prefix node_gyp noproxy npm_version prefix user_agent userconfig
  audit ca cafile fund https_proxy key loglevel proxy registry save_exact strict_ssl update_notifier yes
  allow_scripts auth_type build_from_source color engine_strict fetch_retries fetch_timeout foreground_scripts
  http_proxy ignore_scripts init_author_email init_author_name init_author_url init_license install_strategy
  legacy_peer_deps maxsockets min_release_age msvs_version nodedir omit omit_lockfile_registry_resolved package_lock
  prefer_offline progress python save_prefix script_shell
`
    .trim()
    .split(/\s+/),
);

/** Whether npm may have made this variable from a flag of the kit. A scope's setting, `@name:registry`, is no flag. */
export const mayBeFlag = (variable: string): boolean =>
  variable.startsWith(VARIABLE) &&
  /^\w+$/.test(variable) &&
  !NO_TRACE.has(variable.slice(VARIABLE.length));

/**
 * What every command does first with its flags. Returns true if it has printed the version, and nothing is left to do.
 * Throws Fault `usage` for a wrong flag, and for one that npm took, unless help is asked for.
 *
 * @param command what stands between `npm run` and the words
 */
export const answerFlags = async (
  command: string,
  { words, asksFor, refusal }: Flags,
  ownWords?: OptionSpec,
): Promise<boolean> => {
  if (asksFor === 'version') console.log(kitVersion());
  if (asksFor !== undefined) return asksFor === 'version';
  if (refusal !== undefined) throw new Fault('usage', refusal);
  await refuseDashes([command, ...words.map(withoutValueMark)], process.env, ownWords);
  return false;
};

/** Throws Fault `usage` with the command that was meant, if npm took a flag of this one for itself. */
export const refuseDashes = async (
  typed: readonly string[],
  environment: Environment,
  /** The options of a command that is not in `reference/`. */
  ownWords: OptionSpec = {},
): Promise<void> => {
  // Loading the options of every command takes a while, and most commands are typed without dashes.
  if (!Object.keys(environment).some(mayBeFlag)) return;
  const words = wordsMeant(typed, environment, [...(await vocabularies()), ownWords]);
  if (words === undefined) return;
  throw new Fault(
    'usage',
    `npm took a flag for itself. Put -- before it, or type: npm run ${words.map((word) => quoted(word)).join(' ')}`,
  );
};

/** The options of every command. All are needed, because people confuse the commands, and npm takes any flag. */
export const vocabularies = async (): Promise<readonly OptionSpec[]> => {
  const [demo, sim, swarm, { subcommands }, { plumbing }] = await Promise.all([
    import('./demo.ts'),
    import('./sim/words.ts'),
    import('./swarm/swarm.ts'),
    import('./node/node.ts'),
    import('./node/plumbing/commands.ts'),
  ]);
  const ofNode = Object.values(subcommands).map(async ({ words, moreWords }) => ({
    ...words,
    ...(await moreWords?.()),
  }));
  return [
    demo.optionSpec,
    sim.optionSpec,
    sim.ledgersSpec,
    sim.historySpec,
    swarm.optionSpec,
    plumbing.optionSpec,
    ...(await Promise.all(ofNode)),
  ];
};

/** npm takes `--of` for the beginning of an option of its own. */
const TAKEN_FOR: { readonly [flag: string]: string } = { of: 'offline' };

/**
 * npm reads `--dry` as the beginning of `--dry-run`, so the variable of `dry-run` counts as `dry`. Otherwise a command
 * that was meant as a dry run would sign.
 */
const NPM_NAMES: { readonly [flag: string]: string } = { dry: 'dry-run' };

/** npm has these options too, and they may be what was meant. */
const NPMS_OWN: readonly string[] = ['verbose', 'offline'];

/**
 * The arguments that were meant, or undefined if npm took no flag. The value that a flag left behind is the last word
 * that is neither part of the command's name, nor an option, nor an option's value. If several flags left a value, the
 * values cannot be matched to them, and VALUE stands in their places.
 */
export const wordsMeant = (
  typed: readonly string[],
  environment: Environment,
  known: readonly OptionSpec[],
): readonly string[] | undefined => {
  const flags = known.flatMap((optionSpec) => Object.entries(optionSpec));
  const all = new Set(
    flags.map(([flag]) => flag).filter((flag) => !NPMS_OWN.includes(flag) && !NO_TRACE.has(flag)),
  );
  const withValue = new Set(
    flags.flatMap(([flag, { value }]) => (value === undefined ? [] : flag)),
  );

  /** The index of the value that a flag left behind, or -1. The words that name the command are skipped. */
  const lastUnexplained = (words: readonly string[], flag: string): number =>
    words.findLastIndex(
      (word, index) =>
        index >= explained(words, flag) && !all.has(word) && !withValue.has(words[index - 1] ?? ''),
    );
  const variableOf = (name: string): string | undefined =>
    environment[`${VARIABLE}${name.toLowerCase().replaceAll('-', '_')}`];
  /**
   * Whether npm read this flag as one of its own options. The user may have meant that option, so this is true only if
   * a value was left behind.
   */
  const isTakenForOther = (flag: string): boolean =>
    flag in TAKEN_FOR &&
    typed[0] === 'lab' &&
    variableOf(TAKEN_FOR[flag]!) !== undefined &&
    lastUnexplained(typed, flag) !== -1;
  const valueOf = (flag: string): string | undefined =>
    variableOf(flag) ??
    variableOf(NPM_NAMES[flag] ?? flag) ??
    (isTakenForOther(flag) ? 'true' : undefined);

  const taken = [...all].filter((flag) => valueOf(flag) !== undefined);
  if (taken.length === 0) return undefined;
  const isBare = (flag: string): boolean => ['true', ''].includes(valueOf(flag) ?? '');
  /** `otlp` has a value in one command, and none in another. */
  const needsValue = (flag: string): boolean =>
    withValue.has(flag) &&
    (lastUnexplained(typed, flag) !== -1 ||
      flags.every(([name, { value }]) => name !== flag || value));
  const bereft = taken.filter((flag) => needsValue(flag) && isBare(flag));
  const words = [...typed];
  for (const flag of bereft) {
    const at = lastUnexplained(words, flag);
    const [value = 'VALUE'] = at === -1 ? [] : words.splice(at, 1);
    words.splice(at === -1 ? words.length : at, 0, flag, bereft.length > 1 ? 'VALUE' : value);
  }
  /** `--anyway=false` and `--no-anyway` must not become the advice to type `anyway`. */
  const isTurnedOff = (flag: string): boolean =>
    !withValue.has(flag) && ['false', ''].includes(valueOf(flag)!);
  const whole = taken.filter((flag) => !bereft.includes(flag) && !isTurnedOff(flag));
  return [...words, ...whole.flatMap((flag) => (isBare(flag) ? [flag] : [flag, valueOf(flag)!]))];
};

/**
 * The number of leading words that name the command: 2 with the subcommand of `node` or the lab of `lab`, otherwise 1.
 * With `replay`, `lab` needs no lab.
 */
const explained = ([command]: readonly string[], flag: string): number =>
  command === 'node' || (command === 'lab' && flag !== 'replay') ? 2 : 1;

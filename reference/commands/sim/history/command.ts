/** `npm run sim history FILE`: checks whether a history of Jepsen or Maelstrom is linearizable. */
import { basename } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Fault, messageOf } from '#contracts/faults.ts';
import { STEPS_MAX } from '#reference/sim/linearizability/check.ts';
import {
  parseJepsenHistory,
  SIZE_MAX,
  type JepsenHistory,
} from '#reference/sim/linearizability/jepsen/jepsen.ts';
import { registerValueOf } from '#reference/sim/linearizability/jepsen/operations.ts';
import { keyValue } from '#reference/sim/linearizability/key-value.ts';
import { takeTurns } from '#reference/sim/linearizability/keys.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { giveReason, printJson, wantsJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { fitted, terminalColumns } from '#reference/terminal/fitted.ts';
import { typedPath } from '#reference/terminal/path.ts';
import { printLine } from '#reference/terminal/print.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import {
  describeWords,
  oneOf,
  readWords,
  wholeNumber,
  withoutIdle,
  type ParsedArgs,
} from '#reference/terminal/words.ts';
import { checkPicture, pictureIn, writePage } from '../picture.ts';
import { historySpec } from '../words.ts';
import { illustrationOf } from './page.ts';
import {
  contentsOf,
  headlineOf,
  jsonOf,
  STEPS_LIMIT,
  verdictLines,
  type Verdict,
} from './report.ts';

const EXITS = {
  linearizable: EXIT.ok,
  'not linearizable': EXIT.failed,
  undecided: EXIT.inconclusive,
};

const help = (): readonly string[] => [
  ...fitted([
    'npm run sim history FILE [OPTIONS]: checks whether a history is linearizable. ' +
      `FILE is the history.edn, history.txt or log of a test by Jepsen or Maelstrom, of up to ${SIZE_MAX / 2 ** 20} MiB.`,
  ]),
  '',
  ...describeWords(historySpec),
  '',
  ...fitted([
    'Exit codes: 0 linearizable, 1 not linearizable, 2 undecided, 64 usage error or no valid history.',
  ]),
];

const readHistory = async (file: string, args: ParsedArgs): Promise<JepsenHistory> => {
  const nil = oneOf(args, 'nil', ['value', 'any']);
  const typed = args.values.get('initial') ?? 'nil';
  const initial = registerValueOf(typed);
  if (initial === undefined) {
    throw new Fault(
      'usage',
      `initial: expected a value as the file has it, such as 0 or '"text"', got ${typed}`,
    );
  }
  const read = await readNamedText(file, SIZE_MAX)
    .then((bytes) => parseJepsenHistory(bytes.toString(), { nil }))
    .catch((error: unknown) => {
      throw new Fault('usage', `cannot read ${file}: ${messageOf(error)}`);
    });
  if (read.model !== keyValue) return { ...read, model: { ...read.model, initial } };
  withoutIdle(args, ['initial', 'nil'], 'with get, put and append');
  return read;
};

/**
 * Runs the checker. It yields to the event loop between turns, so that the option `envelope` can print its JSON after
 * Ctrl-C.
 */
const check = async ({ model, keys }: JepsenHistory, stepsMax: number): Promise<Verdict> => {
  const turns = takeTurns(model, keys, stepsMax);
  for (;;) {
    const turn = turns.next();
    if (turn.done) return turn.value;
    await setImmediate();
  }
};

/** @param typed The words without `history`. */
export const history = async (typed: readonly string[]): Promise<number> => {
  if (typed[0] === 'help') {
    console.log(commandsHere(help().join('\n')));
    return EXIT.ok;
  }
  const args = readWords(typed, historySpec, 1);
  if (args.rest[0] === undefined) {
    throw new Fault('usage', 'name the file, as in "npm run sim history store/latest/history.edn"');
  }
  const file = typedPath(args.rest[0]);
  const stepsMax = wholeNumber(args, 'steps', STEPS_MAX, [1, STEPS_LIMIT]);
  const picture = pictureIn(args);
  if (picture) await checkPicture(picture);

  const read = await readHistory(file, args);
  if (!wantsJson(args)) printLine(contentsOf(read));
  const result = await check(read, stepsMax);
  giveReason(headlineOf(result));
  if (wantsJson(args)) printJson(jsonOf(read, result));
  else console.log(verdictLines(read, result, stepsMax, terminalColumns()).join('\n'));
  if (picture) {
    await writePage(picture, `history ${basename(file)}`, [
      illustrationOf(basename(file), read, result),
    ]);
  }
  return EXITS[result.verdict];
};

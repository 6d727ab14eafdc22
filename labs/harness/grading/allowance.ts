/**
 * Describes a check's allowance to the learner: the reference's functions that replaced faulty ones (stand-ins), and
 * the failing inputs that were left out because another check reports their cause.
 */
import { counted, listed } from '../context/layout.ts';
import type { Allowance, CheckResult, LeftOutInputs, StandIn } from './result.ts';

/** Returns a text such as `with the reference's groups in overlay.ts, because yours fails 13.1`. */
const standInsText = (standIns: readonly StandIn[]): string => {
  const names = [...new Set(standIns.map(({ file }) => file))].map((file) => {
    const symbols = standIns.filter((each) => each.file === file).map(({ symbol }) => symbol);
    return `${listed(symbols)} in ${file}`;
  });
  const ids = listed([...new Set(standIns.map(({ fails }) => fails))]);
  return `with the reference's ${listed(names)}, because yours ${standIns.length === 1 ? 'fails' : 'fail'} ${ids}`;
};

const leftOutText = ({ inputs, reportedBy }: LeftOutInputs): string =>
  `with ${counted(inputs, 'failing input')} left out, whose cause is reported by ${listed(reportedBy)}`;

/** Describes an allowance. The text is empty if the check used no stand-in and left out no input. */
export const allowanceText = ({ standIns = [], leftOut }: Allowance): string =>
  [
    ...(standIns.length > 0 ? [standInsText(standIns)] : []),
    ...(leftOut ? [leftOutText(leftOut)] : []),
  ].join('; ');

/** Returns one sentence for each group of passes with the same stand-ins, and one for all that left inputs out. */
export const passNotes = (checks: readonly CheckResult[]): readonly string[] => {
  const passed = checks.filter(({ verdict }) => verdict === 'pass');
  const leftOuts = passed.flatMap(({ leftOut }) => leftOut ?? []);
  const allLeftOut = {
    inputs: leftOuts.reduce((sum, { inputs }) => sum + inputs, 0),
    reportedBy: [...new Set(leftOuts.flatMap(({ reportedBy }) => reportedBy))],
  };
  const textsOf = ({ standIns, leftOut }: Allowance): readonly string[] => [
    ...(standIns ? [standInsText(standIns)] : []),
    ...(leftOut ? [leftOutText(allLeftOut)] : []),
  ];
  return [...new Set(passed.flatMap(textsOf))].map((text) => {
    const ids = passed.filter((check) => textsOf(check).includes(text)).map(({ id }) => id);
    return `${listed(ids)} ${ids.length === 1 ? 'passes' : 'pass'} ${text}`;
  });
};

/** Plays a plan of `npm run swarm`, and prints the run as the command does. */
import chalk from 'chalk';
import type { Plan } from '../../../../reference/commands/swarm/plan.ts';
import { play } from '../../../../reference/commands/swarm/play.ts';
import { printRun } from '../../../../reference/commands/swarm/print.ts';
import { noSwarmTelemetry } from '../../../../reference/swarm/telemetry/signals.ts';

declare const given: Plan;

// The output goes to no terminal, so it has no colours and no limit of width.
chalk.level = 0;
Object.assign(globalThis, { process: { stdout: { isTTY: false } } });

const watching = { progressed() {}, isEnding: () => false, telemetry: noSwarmTelemetry };
printRun(given, await play(given, watching), undefined);

/**
 * `npm run sim ledgers with mine`: loads the learner's code of lab 15 (Raft), and wraps it so that a mistake is
 * reported with its source location.
 */
import { Fault } from '#contracts/faults.ts';
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { ELECTIVES } from '#labs/catalog.ts';
import type { RaftProgram } from '#reference/sim/ledgers/raft.ts';
import { advised } from '#reference/terminal/commands-here.ts';
import { openContext } from '../context/open.ts';
import { stop as stopBundler } from '../grading/node/bundler.ts';
import { describeThrown } from '../grading/child/thrown.ts';
import { guardedLayers, watched, type Watch } from '../graft/guard.ts';
import { partsOf, startWatchdog } from '../graft/guarding.ts';
import { NODE } from '../graft/limits.ts';
import { troubleWords } from '../graft/trouble.ts';
import { bundleMine } from '../own-node/bundling.ts';
import { effectsForm, statusForm, type Form } from '../raft-world/forms.ts';

const LAB = ELECTIVES.find(({ layer }) => layer === 'raft')!;
const ADVICE = `Type "npm run lab ${LAB.number}"`;

/**
 * Wraps the named functions of a part, so that they throw a Fault if their result does not have the form of the
 * contract.
 */
const checked = <Part extends object>(part: Part, forms: { [Name in keyof Part]: Form }): Part => {
  const functions = Object.entries<Form>(forms).map(([name, form]) => [
    name,
    (...given: unknown[]): unknown => {
      const call: unknown = Reflect.get(part, name);
      if (typeof call !== 'function')
        throw new Fault('layer_failed', `Your Raft has no function ${name}. ${ADVICE}`);
      const result: unknown = call(...given);
      const misfit = form(result);
      if (!misfit) return result;
      const saw = `${name}()${misfit.path} is ${misfit.saw}`;
      throw new Fault(
        'layer_failed',
        `In your Raft, ${saw}; expected ${misfit.expected}. ${ADVICE}`,
      );
    },
  ]);
  return Object.fromEntries(functions) as Part;
};

/** Returns a function that runs the learner's script anew, so that no two servers share a variable. */
export const loadRaft = async (servers: readonly string[]): Promise<() => RaftProgram> => {
  const code = await bundleMine(LAB, openContext(true).places);
  await stopBundler();
  Error.stackTraceLimit = 50;
  let running = '';
  const watchdog = startWatchdog(NODE, (what) =>
    advised(`layer_failed: In your Raft, ${running}() ${what}. ${ADVICE}`),
  );
  const watch: Watch = {
    called: (name) => watchdog.called((running = name)),
    returned: watchdog.returned,
    failed(thrown) {
      watchdog.returned();
      if (thrown instanceof Fault) throw thrown;
      const trouble = describeThrown(thrown);
      const status = trouble.kind === 'unfinished' ? 'layer_unfinished' : 'layer_failed';
      throw new Fault(status, `${troubleWords(trouble, [code], 'Your Raft')}. ${ADVICE}`);
    },
  };
  const effects = effectsForm(servers);

  return () => {
    const graft = { lab: LAB.number, ...code.bundle };
    const parts = watched(watch, 'create', () => partsOf(graft, watch));
    const { raft, service } = guardedLayers(
      {
        raft: parts['raft']!['create'] as CreateRaft,
        service: parts['service']!['create'] as CreateService,
      },
      watch,
    );
    return {
      raft: (options) =>
        checked(raft(options), {
          start: effects,
          elapsed: effects,
          receive: effects,
          propose: effects,
          status: statusForm,
        }),
      service: (options) => checked(service(options), { request: effects, apply: effects }),
    };
  };
};

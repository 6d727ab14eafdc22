/**
 * The workbench's worker for one play, a run in which the learner decides what happens to each message. It takes the
 * place of the server that a play has in the terminal. The learner's code runs in further workers, its children.
 */
import { checkpoint } from 'lab-checkpoint';
import { checkOf } from '../../../harness/grading/known.ts';
import { referenceSubject } from '../../../harness/grading/subject.ts';
import { beginningFor, rulesOf } from '../../../harness/play/lab-rules.ts';
import { createPlayer, type PlayableCode } from '../../../harness/play/player.ts';
import { createReferee, type Referee } from '../../../harness/play/referee.ts';
import type { Rules } from '../../../harness/play/rules.ts';
import { withLine } from '../../../harness/world/schedules-file.ts';
import { serveCalls } from '../calls.ts';
import type { Setup } from '../protocol.ts';
import { openHosts } from '../worker/host.ts';
import { inputsIn } from '../worker/inputs.ts';
import { lacksReference, observeReference } from '../worker/reference.ts';
import type { OpenedPlay, PlayApi, PlayJob } from './protocol.ts';
import { beginningOfQuestion, playQuestion } from './question.ts';

const own = checkpoint.own!;

serveCalls((setup: Setup): PlayApi => {
  const { target, hostWith } = openHosts(setup);
  const { lab } = target;
  const host = hostWith({});
  let referee: Referee;
  let play: Referee['play'];

  const referenceIn = ({ playCheck }: Rules): PlayableCode => ({
    code: {
      subject: referenceSubject(host.files, lab),
      bundle: { texts: new Map(), locate: () => undefined },
    },
    runner: {
      async *observe(id, [input]) {
        const check = id === own.check.id ? own.check : playCheck;
        yield { kind: 'observed', observation: await observeReference(check, input) };
      },
    },
  });

  const openCode = (rules: Rules): OpenedPlay => {
    referee = createReferee({
      lab,
      rules,
      mine: createPlayer(host, target),
      reference: async () => referenceIn(rules),
      pathOf: (file) => file,
    });
    ({ play } = referee);
    return { beginning: beginningFor(lab, rules, lacksReference) };
  };

  const openQuestion = (id: string, name: string, job: PlayJob): OpenedPlay => {
    const check = checkOf(checkpoint, id)!;
    const inputs = inputsIn(host.files, target, check, job);
    const names = inputs.map((each) => check.byHand!.nameOf(each));
    const input = inputs[names.indexOf(name)];
    play = async (steps, whose) => playQuestion(check, input, steps, whose);
    const { operations } = rulesOf(lab, own, undefined);
    return {
      beginning: { ...beginningOfQuestion(check, input), operations },
      answerPlace: { ...check.place, task: id, name, names },
    };
  };

  return {
    open(job) {
      const { files, start } = job;
      host.files.write(files);
      if (start && 'question' in start) return openQuestion(start.check, start.question, job);
      const opened = start && { ...start, check: checkOf(checkpoint, start.check)! };
      return openCode(rulesOf(lab, own, opened));
    },
    play: ({ steps, whose }) => play(steps, whose),
    parses: (files) =>
      Promise.all(
        Object.entries(files)
          .filter(([name]) => /\.[cm]?[jt]s$/.test(name))
          .map(([, text]) => host.bundler.transform(text, { loader: 'ts', logLevel: 'silent' })),
      ).then(
        () => true,
        () => false,
      ),
    save(files) {
      host.files.write(files);
      referee.renew();
    },
    lineOf: ({ steps, whose }) => referee.lineOf(steps, whose),
    withLine: ({ text, line }) => withLine(text, line, own),
  };
});

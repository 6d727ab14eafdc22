/**
 * The questions of lab 07: every learner has others, what is shown is enough to answer them, and an
 * answer that is passed round is worth little.
 */
import { describe, expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-07-gossip-sync/checkpoint.ts';
import { FAULTS, type Fault } from '#labs/lab-07-gossip-sync/checks/faults.ts';
import { findLab } from '#labs/catalog.ts';
import { grade, stop } from '#labs/harness/grading/grade.ts';
import { replay } from '#labs/harness/grading/grade.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as answers from '#solutions/lab-07-gossip-sync/answers.ts';

const checkOf = (id: string) => checkpoint.checks.find((check) => check.id === id)!;
const learners = Array.from({ length: 60 }, (_, index) => createRandom(`learner ${index}`));

/** What a learner is asked, and whether the solution's answer to it is right. */
const asked = (id: string, own: (typeof learners)[number]) => {
  const check = checkOf(id);
  return check.inputs({ random: own, own });
};

describe('trace', () => {
  const questions = learners.map((own) => asked('07.12', own)[0]);

  it('is answered right by following who is in touch with whom', () => {
    const { observe, judge } = checkOf('07.12');
    for (const question of questions) {
      expect(judge(question, observe({ answers }, question))).toBeUndefined();
    }
  });

  it('differs from learner to learner: one answer for all is worth little', () => {
    const { observe, judge } = checkOf('07.12');
    const { given } = observe({ answers }, questions[0]) as { given: unknown };
    const passedRound = { answers: { trace: () => given } };
    const right = questions.filter(
      (question) => judge(question, observe(passedRound, question)) === undefined,
    );
    expect(right.length / questions.length).toBeLessThan(0.15);
  });
});

describe('explain', () => {
  const { judge, observe, kept } = checkOf('07.13');
  const verdict = (question: object, steps: unknown) => {
    const answered = { answers: { explain: () => steps } };
    return judge(question, observe(answered, question))?.diagnosis ?? 'taken';
  };
  const counts = { fault: 'counts-over-holes', lacks: 'ben', silent: 'cleo' };
  const drops = { ...counts, fault: 'drops-what-waits' };
  const hole = ['lose ann ben', 'lose cleo ben', 'write ann', 'write ann'];
  const late = ['late ann ben', 'late cleo ben', 'write ann', 'write ann', 'wait 1'];

  it('takes any schedule that shows the fault and no other', () => {
    expect(verdict(counts, [...hole, 'wait 30'])).toBe('taken');
    expect(verdict(counts, ['part ben cleo', ...hole.toSpliced(1, 1), 'wait 30'])).toBe('taken');
    expect(verdict(drops, late)).toBe('taken');
    expect(verdict(drops, ['part ben cleo', ...late.toSpliced(1, 1)])).toBe('taken');
  });

  it('says what is wrong with any other', () => {
    expect(verdict(counts, hole)).toBe('witness-of-two-faults');
    expect(verdict(drops, hole)).toBe('witness-of-two-faults');
    expect(verdict({ ...drops, lacks: 'ann' }, late)).toBe('witness-of-another-harm');
    expect(verdict({ ...drops, silent: 'ann' }, late)).toBe('witness-of-another-harm');
    expect(verdict(counts, ['write ann'])).toBe('witness-too-weak');
    expect(verdict(counts, ['cut ann ben', 'cut ann cleo', 'write ann'])).toBe(
      'witness-too-strong',
    );
    expect(verdict(counts, ['steal ann'])).toBe('witness-no-step');
    expect(verdict(counts, ['fork ann ben'])).toBe('witness-no-step');
    for (const none of [[...hole, 'wait 1', 'wait 1'], [], null, 7, {}]) {
      expect(verdict(counts, none)).toBe('witness-too-long');
    }
  });

  it('is never answered by one schedule for both faults', () => {
    const answered = { answers: { explain: () => hole } };
    for (const own of learners) {
      for (const question of asked('07.13', own)) {
        expect(judge(question, observe(answered, question))).toBeDefined();
      }
    }
  });

  it('takes a schedule for each fault by name, as a value or from a function', () => {
    const value = { 'counts-over-holes': [...hole, 'wait 30'], 'drops-what-waits': late };
    for (const explain of [value, () => value]) {
      for (const question of [counts, drops]) {
        expect(judge(question, observe({ answers: { explain } }, question))).toBeUndefined();
      }
    }
  });

  it('asks folders of 5a07bab what it asked then', () => {
    const [own] = learners;
    for (const question of checkOf('07.13').inputs({ random: own!, own: own!, isEarlier: true })) {
      expect(verdict(question as object, hole)).toBe('taken');
      expect(verdict(question as object, ['write ann'])).toBe('witness-too-weak');
    }
  });

  it('keeps every schedule in the numbers of a token', () => {
    const all = [hole, late, ['cut ben cleo', 'mend cleo ben', 'twice ann cleo', 'wait 2.5']];
    for (const steps of all) expect(kept!.read(kept!.write(steps)!)).toEqual(steps);
    expect(kept!.write('write ann')).toBeUndefined();
    expect(kept!.write(['steal ann'])).toBeUndefined();
  });

  it('is replayed as it was, after answers.ts has changed', async () => {
    const lab = findLab('07')!;
    const terms = { lab, subject: 'mine', folder: solutionOf(lab), ownSeed: 'replay' };
    const wrong = { file: 'answers.ts', find: 'wait ${wait}', replace: 'wait 1' };
    const graded = await grade({ ...terms, seed: '1', edits: [wrong] });
    const { token, finding } = graded.checks.find(({ id }) => id === '07.13')!;
    const replayed = await replay(token!, terms);
    expect(replayed).toMatchObject({ verdict: 'fail', isKept: true, sameCode: false, finding });
    expect(replayed.events.filter(({ bad }) => bad)).toHaveLength(1);
    await stop();
  });
});

describe('debug', () => {
  const { observe, judge } = checkOf('07.14');
  const [drawn] = asked('07.14', learners[0]!) as [{ node: string; fault: Fault }];
  const cases = ['ann', 'ben', 'cleo'].flatMap((node) =>
    Object.keys(FAULTS).map((fault) => ({ ...drawn, node, fault })),
  );

  it('shows enough to find every fault at every node', () => {
    for (const planted of cases) {
      const found = observe({ answers }, planted);
      expect(found).toMatchObject({ node: planted.node, fault: planted.fault });
      expect(judge(planted, found)).toBeUndefined();
    }
  });

  it('is asked about two clusters with two faults', () => {
    for (const own of learners) {
      const planted = asked('07.14', own) as { cluster: string; fault: string }[];
      expect(planted.map(({ cluster }) => cluster)).toEqual(['first', 'second']);
      expect(new Set(planted.map(({ fault }) => fault)).size).toBe(2);
    }
  });

  it('says of every event on which nodes it happened: not on those that it only names', () => {
    const { events = [] } = checkOf('07.14').question!({
      ...drawn,
      node: 'ann',
      fault: 'never-pushes',
    });
    const nodesOf = (text: RegExp) => events.find((event) => text.test(event.text))?.nodes;
    expect(nodesOf(/^ben asks cleo for ann/)).toEqual(['ben', 'cleo']);
    expect(nodesOf(/^ben delivers ann#1/)).toEqual(['ben']);
    expect(nodesOf(/^ben announces \S+ to cleo: is lost/)).toEqual(['ben']);
    expect(nodesOf(/^\(lose ann ben/)).toEqual([]);
    expect(nodesOf(/^The \w+ cluster/)).toBeUndefined();
  });

  it('takes an answer for each cluster by name, as a value or from a function', () => {
    const planted = asked('07.14', learners[0]!) as { cluster: string }[];
    const found = planted.map((each) => [each.cluster, observe({ answers }, each)]);
    const value = Object.fromEntries(found) as object;
    for (const debug of [value, () => value]) {
      for (const each of planted) {
        expect(judge(each, observe({ answers: { debug } }, each))).toBeUndefined();
      }
    }
  });

  it('says which cluster has no answer', () => {
    const [, second] = asked('07.14', learners[0]!);
    const debug = () => ({ first: { node: 'ann', part: 'push', fault: 'never-pushes' } });
    const { headline } = judge(second, observe({ answers: { debug } }, second))!;
    expect(headline).toBe('The answer for the second cluster names no node');
  });

  it('is not guessed: one answer fits one of eighteen cases', () => {
    const guess = { node: 'ann', part: 'push', fault: 'never-pushes' };
    expect(cases.filter((planted) => judge(planted, guess) === undefined)).toHaveLength(1);
  });

  it('says how far an answer is right', () => {
    const planted = { ...drawn, node: 'ben', fault: 'refuses-to-serve' };
    const verdict = (answer: unknown) => judge(planted, answer)?.diagnosis;
    expect(verdict({ node: 'ann', part: 'pull', fault: 'refuses-to-serve' })).toBe(
      'debug-node-wrong',
    );
    expect(verdict({ node: 'ben', part: 'push', fault: 'never-pushes' })).toBe('debug-part-wrong');
    expect(verdict({ node: 'ben', part: 'pull', fault: 'deaf-to-digests' })).toBe(
      'debug-fault-wrong',
    );
    for (const nonsense of [null, 7, 'ben', [], {}])
      expect(verdict(nonsense)).toBe('debug-no-node');
  });
});

describe('every question', () => {
  it('fits a terminal and names the file to write in', () => {
    for (const { id, question, inputs } of checkpoint.checks) {
      if (!question) continue;
      const own = createRandom(id);
      for (const input of inputs({ random: own, own })) {
        expect(question(input).lines.length).toBeLessThan(25);
      }
    }
  });
});

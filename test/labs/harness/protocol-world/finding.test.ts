/** What a failing run says, and whom it names. */
import { expect, it } from 'vitest';
import { todo } from '#checkpoint';
import { heard } from '#labs/harness/world/hearing.ts';
import { forgetful, runOf, solution, textsOf } from './sample.ts';

const LOST =
  'ask ann write 5, exchange ann s1 s2, stop s2, restart s2, ask ben read, exchange ben s2 s3';

it('ends at the first wrong answer, says what would be right, and names both roles', () => {
  const { finding, history } = runOf(`${LOST}, calm`, { replica: forgetful });
  expect(history).toHaveLength(2);
  expect(finding).toMatchObject({
    expected: '5, as a single copy would give',
    place: { symbol: 'client', or: ['replica'] },
  });
  expect(textsOf(finding.trace)).toEqual([
    's1, s2: each stores {value: 5, count: 1, writer: ann.1}',
    'ann answers "write 5" with ok',
    's2 crashes',
    's2 restarts',
    'ben answers "read" with 0',
  ]);
});

it('names only the client if no replica has taken part', () => {
  const client = () => ({ request: (_, answer) => answer('0'), receive() {} });
  expect(runOf('ask ann read', { client }).finding).toMatchObject({
    diagnosis: 'malformed-answer',
    place: expect.not.objectContaining({ or: expect.anything() }),
  });
});

it('names only the role that throws', () => {
  const replica = () => ({ receive: (_, message) => message.no.field });
  const { finding } = runOf('ask ann read, release', { replica });
  expect(finding.place).toEqual({ file: 'register.ts', symbol: 'replica', isLineUnknown: true });
  expect(finding.stack).toContain('finding.test.ts');
});

it('leaves a task that is not written to the grader', () => {
  expect(() => runOf('release', { replica: () => todo('16.1') })).toThrow('16.1 is not written');
});

it('demands an answer only after calm, and says that no timer is left', () => {
  const client = (host) => ({ ...solution.client(host), elapsed() {} });
  expect(runOf('ask ann read, drop ann, wait 20', { client }).finding).toBeUndefined();
  const { finding } = runOf('ask ann read, drop ann, calm', { client });
  expect(textsOf(finding.trace).slice(1)).toEqual([
    '3 messages are lost',
    'the faults end',
    'in the end, ann has no timer set',
  ]);
});

it('has what a node prints between its events', () => {
  const replica = (host) => ({ receive: (from) => heard(['hello', from]) && host.send(from, 1) });
  expect(runOf('ask ann read, pass ann s2', { replica }).lines.slice(2)).toEqual([
    { text: 's2 prints: hello ann', printed: true },
    { text: 's2 sends 1 to ann' },
  ]);
});

it('shows of a disk with several parts only those that change, and why', () => {
  const replica = (host, count = 0) => ({
    receive: (_, { type }) => host.store({ seen: [type], count: ++count }),
  });
  const { finding } = runOf('ask ann read, calm s2', { replica });
  expect(textsOf(finding.trace)).toContainEqual(
    expect.stringMatching(/^s1 stores {count: \d+, \.\.\.} on query$/),
  );
});

it('shows the messages if only a last request fails, and nothing is stored', () => {
  const [client, replica] = [solution.client, solution.replica].map(
    (code) => (host) => code({ ...host, store() {} }),
  );
  const { finding } = runOf('ask ann write 5, release, stop s1, stop s2, calm', {
    client,
    replica,
  });
  expect(textsOf(finding.trace).filter((text) => text.includes(' receives '))).not.toEqual([]);
});

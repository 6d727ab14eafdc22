/**
 * The subcommands of `node` keep the words, exit codes, statuses and JSON fields of the release: names may be added,
 * and none may go. The stored program itself shows what it promised.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { OptionSpec } from '#reference/terminal/words.ts';
import { inProcessOf, resultOf, temporary, until, type Ran } from '#test/support/command.ts';
import {
  ownedHome,
  releasedCommands,
  runIn,
  today,
  type Commands,
} from '#test/support/released-commands.ts';
import { releasedFolder } from '#test/support/released.ts';
import { lost, namesIn } from './json-names.ts';

const GARDEN = join(
  releasedFolder(),
  'reference/operations/contract-language/examples/shared-garden.json',
);

/** The homes of the release itself have thousands of entries, which cost time and show no further field. */
const HOMES = 'a9b2fc60';

/**
 * What is typed in Alice's home while she and Bob run: every subcommand, right and wrong. ENTRY is one that she
 * may dispute, PROPOSAL is an open one of hers, FILE is written and read, FRESH is a directory with two lists, and
 * ALONE is a home of hers without a peer. Bob serves no frozen key, so `sync` and `compare` come before the freeze.
 */
const TYPED = `
status
peers
balances
balances eur
history
history nobody
pay bob 1 hours memo thanks
pay alice 1
pay bob 0
pay bob 100000
pay nobody 1
verify
topics
open garden:tools
open ledger:eur
publish garden:tools hammer
publish garden:nowhere hammer
read garden:tools
close garden:tools
close ledger:hours
trust
trust of bob
trust set bob 0.5
trust set bob 7
ledger merge-report
ledger conflicts
quarantine list
quarantine get ${'0'.repeat(64)}
quarantine release ${'0'.repeat(64)}
quarantine drop ${'0'.repeat(64)}
quarantine purge
dispute ENTRY reason again
dispute ${'0'.repeat(64)} reason none
disputes
refund ENTRY
refund ${'0'.repeat(64)}
council status
council propose checkpoint
council vote ${'0'.repeat(64)}
council verify
council export FILE.certificates
council verify FILE.certificates
snapshot save
snapshot verify
export
export FILE
import FILE
contract check GARDEN
contract run GARDEN worked helper=bob time=1
contract run GARDEN worked helper=bob time=1 dry
contract run GARDEN nothing
contract state GARDEN
page
stats
spans
spans otlp
fault cut bob
fault heal
fault
dial 127.0.0.1
init
join FRESH/network.json
nonsense
pay
pay bob 1 hours nonsense
currencies
currencies leave eur
currencies follow eur
currencies follow nothing
pay bob 1 eur
pay from FRESH/list.csv dry
pay from FRESH/list.csv
history all
history bob currency eur limit 1
invitations
open board:tools for bob
read board:keys
council propose ruling
dial 127.0.0.1:1 forget
backup FRESH/backup
restore FRESH/backup
restore FRESH/backup data FRESH/restored
claim data FRESH/restored
claim anyway data FRESH/restored
init network shop data FRESH/shop
join FRESH/shop/network.json data FRESH/joined
council propose currency beans decimals 0
sync timeout 20
compare
compare entry ENTRY
freeze account
council reopen
council reopen anyway quorum 2
council withdraw PROPOSAL
council withdraw ${'0'.repeat(64)}
pay from FRESH/dated.csv
pay from FRESH/dated.csv as-paid 2
pay from FRESH/dated.csv as-new all
passphrase
invite address 127.0.0.1:7001 file FRESH/invitation.txt
join FRESH/invitation.txt name dora data FRESH/invited
join murmur1nonsense data FRESH/uninvited
council waiting
status --data FRESH/invited
stop data FRESH/invited
pay bob 1 eur data ALONE
history all data ALONE
`
  .trim()
  .split('\n');

/** They do not end by themselves, and have tests of their own. */
const ENDLESS = ['start', 'watch'];

/** The exit code, and what a script can read: the names in an answer, or the status of a refusal. */
const seenBy = ({ code, out }: Ran, isAlone: boolean) => {
  const [line = ''] = out.split('\n', 1);
  const answer = JSON.parse(line) as { readonly status?: string };
  // Bob may confirm a payment at any moment, so only a home without a peer is sure to list it as unconfirmed.
  const names = namesIn(answer).filter((name) => isAlone || !name.includes('.unconfirmed[]'));
  return { code, status: answer.status, names };
};

/** True once no checkpoint is open, and every certificate is accepted. */
const isDecided = async (run: ReturnType<typeof inProcessOf>, home: string) => {
  type Status = {
    readonly open: readonly { readonly kind: string }[];
    readonly certified: number;
    readonly accepted: number;
  };
  const { open, certified, accepted } = resultOf<Status>(
    await run('council', 'status', 'json', 'data', home),
  );
  return (open.every(({ kind }) => kind !== 'checkpoint') && certified === accepted) || undefined;
};

/** Proposes more credit for Alice, and gives the id. After a start, she signs only when a peer has answered. */
const proposeIn = (run: ReturnType<typeof inProcessOf>, home: string): Promise<string> =>
  until('an answer from Bob', async () => {
    const ran = await run(...'council propose grant alice baseline 120 json data'.split(' '), home);
    return ran.out.includes('council_unheard') ? undefined : resultOf<{ id: string }>(ran).id;
  });

/** Types all of it to one program, and gives what is seen. */
const typeAll = async (program: Commands) => {
  const [home, fresh] = [await ownedHome(HOMES, 'alice'), temporary()];
  writeFileSync(join(fresh, 'list.csv'), 'to,amount,memo\nbob,2,seeds\n');
  writeFileSync(join(fresh, 'dated.csv'), 'to,amount,memo,date\nbob,2,seeds,2027-01-05\n');
  const alone = await ownedHome(HOMES, 'alice');
  const run = inProcessOf(program);
  const bob = await runIn(program, await ownedHome(HOMES, 'bob'));
  const alice = await runIn(program, home, [bob.address]);
  await until('a link', () => alice.node.peers().length > 0 || undefined);
  const entry = [...alice.node.exported('ledger:hours')]
    .map((line) => JSON.parse(line) as { readonly id: string; readonly author: string })
    .find(({ author }) => author === bob.node.did)!;
  // It stays open, because it needs the vote of a second steward.
  const proposal = await proposeIn(run, home);
  const seen = new Map<string, ReturnType<typeof seenBy>>();
  for (const typed of TYPED) {
    const words = typed.split(' ').map((word) =>
      word
        .replace(/^ENTRY/, entry.id)
        .replace(/^PROPOSAL/, proposal)
        .replace(/^FILE/, join(fresh, 'file'))
        .replace(/^FRESH/, fresh)
        .replace(/^ALONE/, alone)
        .replace(/^GARDEN/, GARDEN),
    );
    const data = /\bdata /.test(typed) ? [] : ['data', home];
    seen.set(typed, seenBy(await run(...words, 'json', ...data), typed.endsWith('ALONE')));
    // The nodes vote for a checkpoint by themselves. Until they are done, later answers would differ by chance.
    if (typed.endsWith('checkpoint')) await until('the certificate', () => isDecided(run, home));
  }
  await Promise.all([alice.stop(), bob.stop()]);
  return seen;
};

/** A word, and whether a value follows it. */
const wordsOf = (optionSpec: OptionSpec): readonly string[] =>
  Object.entries(optionSpec).map(([word, { value }]) => (value === undefined ? word : `${word} _`));

it('every subcommand of node is there, with its words', async () => {
  const released = await releasedCommands();
  for (const [name, then] of Object.entries(released.subcommands)) {
    const now = today.subcommands[name]!;
    const words = wordsOf({ ...now.words, ...(await now.moreWords?.()) });
    expect({ name, words }).toEqual({
      name,
      words: expect.arrayContaining([
        ...wordsOf({ ...then.words, ...(await then.moreWords?.()) }),
      ]) as unknown,
    });
    expect(now.restMin).toBeLessThanOrEqual(then.restMin);
    expect(now.restMax).toBeGreaterThanOrEqual(then.restMax);
  }
  const plumbing = Object.keys(released.plumbing.commands);
  expect(Object.keys(today.plumbing.commands)).toEqual(expect.arrayContaining(plumbing));
  expect(today.EXIT).toMatchObject(released.EXIT);
});

it('every command ends as it did, with every name in its answer', async () => {
  const released = await releasedCommands();
  const tried = new Set(TYPED.map((typed) => typed.split(' ', 1)[0]));
  const all = Object.keys(released.subcommands).filter((name) => !ENDLESS.includes(name));
  expect(all.filter((name) => !tried.has(name))).toEqual([]);

  const then = await typeAll(released);
  const now = await typeAll(today);
  expect(then.get('contract check GARDEN')).toMatchObject({ code: 0 });
  expect(then.get('history all data ALONE')!.names).toContain(
    '.result.others[].unconfirmed[].shown',
  );
  for (const [typed, { code, status, names }] of then) {
    const seen = now.get(typed)!;
    const kept = { typed, code: seen.code, status: seen.status, lost: lost(names, seen.names) };
    expect.soft(kept).toEqual({ typed, code, status, lost: [] });
  }
});

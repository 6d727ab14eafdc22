/** The command `node council propose`: parses the arguments for each kind of decision that the stewards can make. */
import { Fault } from '#contracts/faults.ts';
import { ask } from '#reference/daemon/ask.ts';
import { isFingerprint } from '#reference/operations/joining/fingerprint.ts';
import type { ParamsOf, ResultOf } from '#reference/operations/methods.ts';
import { END_LENGTH } from '#reference/operations/shared/people.ts';
import { short } from '#reference/operations/shared/phrases.ts';
import { counted } from '#reference/terminal/text.ts';
import {
  withoutIdle,
  wordsBesides,
  type ParsedArgs,
  type OptionSpec,
} from '#reference/terminal/words.ts';
import { listed, listedByCommas } from '#reference/terminal/lists.ts';
import { show, subcommand } from '../subcommand.ts';

const proposalWords: OptionSpec = {
  deciding: {
    value: 'ID,...',
    summary: 'checkpoint: entries of the branches that shall win their forks',
  },
  from: { value: 'WHO', summary: 'ruling: the account whose balance falls' },
  to: { value: 'WHO', summary: 'ruling: the account whose balance rises' },
  amount: { value: 'N', summary: 'ruling: the amount that moves' },
  reason: { value: 'TEXT', summary: 'ruling: the reason' },
  baseline: {
    value: 'AMOUNT',
    summary: 'the credit limit at the start',
    byDefault: 'unchanged, or the usual one for a newcomer',
  },
  cap: {
    value: 'AMOUNT',
    summary: 'the highest credit limit',
    byDefault: 'unchanged, or the usual one for a newcomer',
  },
  until: {
    value: 'N',
    summary: 'grant: valid up to record N of each account',
    byDefault: 'no end',
  },
  quorum: { value: 'N', summary: 'stewards: votes for a certificate' },
  by: { value: 'KEY', summary: 'replace: the fingerprint or DID of the new key' },
  name: {
    value: 'NAME',
    summary: 'member: the name',
    byDefault: 'the one that the newcomer asked for',
  },
  decimals: {
    value: 'N',
    summary: 'currency: digits after the point',
    byDefault: '2',
  },
  shown: { value: 'TEXT', summary: 'currency: how people write it, such as €' },
  anyway: {
    summary:
      'proposes even if a ruling moves more than the disputed entry, or a list has a key that is being replaced',
  },
};

const FORMS = [
  'member WHO name NAME [CURRENCY] [baseline AMOUNT] [cap AMOUNT]',
  'member FINGERPRINT,... [CURRENCY] [baseline AMOUNT] [cap AMOUNT]',
  'members FILE [CURRENCY] [baseline AMOUNT] [cap AMOUNT]',
  'currency NAME [decimals N] [shown TEXT] [baseline AMOUNT] [cap AMOUNT]',
  'checkpoint [CURRENCY] [deciding ID,...]',
  'grant WHO,... [CURRENCY] [baseline AMOUNT] [cap AMOUNT] [until N]',
  'ruling DISPUTE from WHO to WHO amount N reason TEXT',
  'stewards WHO,... quorum N',
  'replace OLD by NEW',
];

/** A usage error with the forms that begin with these words, or with all forms if none does. */
const usage = (start = ''): Fault => {
  const fitting = FORMS.filter((form) => form.startsWith(`${start} `));
  const forms = (fitting.length > 0 ? fitting : FORMS).map((form) => `propose ${form}`);
  return new Fault('usage', `expected: npm run node council ${forms.join(' | ')}`);
};

const need = ({ values, rest: [kind] }: ParsedArgs, word: string): string => {
  const value = values.get(word);
  if (value === undefined) throw usage(kind);
  return value;
};

const limitsOf = ({ values }: ParsedArgs) => ({
  baseline: values.get('baseline'),
  cap: values.get('cap'),
});

/** Reads the members from a file that has a name and a DID in each line. */
const membersIn = async (file: string) => {
  const { readMembersFile, rowsOf } = await import('#reference/daemon/founding/members.ts');
  return rowsOf(await readMembersFile(file)).map(({ name, did }) => ({ account: did, name }));
};

/** Parses a list of key fingerprints. Throws Fault `usage` for anything else, such as a requested name or "all". */
const fingerprintsIn = (text: string): string[] => {
  if (text.startsWith('did:')) throw usage('member WHO');
  const fingerprints = listed(text).filter((each) => each !== '');
  const wrong = fingerprints.find((each) => !isFingerprint(each));
  if (wrong === undefined) return fingerprints;
  throw new Fault(
    'usage',
    `expected a fingerprint of at least ${END_LENGTH} characters, got "${wrong}". Anybody can ask to join under any name, so ask each person for theirs. To rename a member, add "name NAME". To see who waits: npm run node council waiting`,
  );
};

/** Builds the parameters of the proposal from the command line. */
const wishOf = async (args: ParsedArgs): Promise<ParamsOf<'council.propose'>> => {
  const {
    values,
    rest: [kind, operand, currency],
  } = args;
  if (kind === 'member') {
    const name = values.get('name');
    if (operand === undefined) throw usage(kind);
    if (name === undefined) {
      return {
        kind: 'newcomers',
        fingerprints: fingerprintsIn(operand),
        currency,
        ...limitsOf(args),
      };
    }
    if (operand.includes(',') && listed(operand).every(isFingerprint)) {
      throw new Fault(
        'usage',
        '"name" is for one fingerprint. Without it, each key gets the name that it wishes',
      );
    }
    if (name === 'NAME' && isFingerprint(operand)) {
      throw new Fault('usage', 'name: type the name of the member in place of NAME');
    }
    return { kind, account: operand, name, currency, ...limitsOf(args) };
  }
  if (kind === 'members') {
    if (operand === undefined) throw usage(kind);
    return { kind, members: await membersIn(operand), currency, ...limitsOf(args) };
  }
  if (kind === 'currency') {
    const decimals = values.get('decimals');
    const isNumber = decimals === undefined || /^[0-8]$/.test(decimals);
    if (operand === undefined || currency !== undefined || !isNumber) throw usage(kind);
    return {
      kind,
      name: operand,
      decimals: decimals === undefined ? undefined : Number(decimals),
      shown: values.get('shown'),
      ...limitsOf(args),
    };
  }
  if (kind === 'replace') {
    const account = values.get('by');
    if (operand === undefined || currency !== undefined || account === undefined) {
      throw usage(kind);
    }
    return { kind, replaces: operand, account };
  }
  if (currency !== undefined && kind !== 'grant') throw usage(kind);
  if (kind === 'checkpoint') {
    const deciding = values.get('deciding');
    return {
      kind,
      currency: operand,
      deciding: deciding === undefined ? undefined : listed(deciding),
    };
  }
  if (operand === undefined) throw usage(kind);
  switch (kind) {
    case 'ruling': {
      const [from, to, amount] = [need(args, 'from'), need(args, 'to'), need(args, 'amount')];
      return { kind, dispute: operand, from, to, amount, reason: need(args, 'reason') };
    }
    case 'stewards': {
      const quorum = need(args, 'quorum');
      if (!/^\d{1,3}$/.test(quorum)) throw usage(kind);
      return { kind, stewards: listedByCommas(operand), quorum: Number(quorum) };
    }
    case 'grant': {
      const until = values.get('until');
      if (until !== undefined && !/^[1-9]\d{0,14}$/.test(until)) throw usage(kind);
      return {
        kind,
        accounts: listedByCommas(operand),
        currency,
        ...limitsOf(args),
        until: until === undefined ? undefined : Number(until),
      };
    }
    default:
      throw usage(kind);
  }
};

/** The kind of a decision, as it is typed. */
type Kind = Exclude<ParamsOf<'council.propose'>['kind'], 'newcomers'>;

/** The words that each kind of decision reads. */
const TERMS: { readonly [kind in Kind]: readonly string[] } = {
  member: ['name', 'baseline', 'cap'],
  members: ['baseline', 'cap'],
  currency: ['decimals', 'shown', 'baseline', 'cap'],
  checkpoint: ['deciding'],
  grant: ['baseline', 'cap', 'until'],
  ruling: ['from', 'to', 'amount', 'reason'],
  stewards: ['quorum'],
  replace: ['by'],
};

/**
 * Refuses an option that the decision would ignore: `grant bob amount 500` would raise no limit. `reason` gets only a
 * warning, because it changes no decision. So do the unused options of a checkpoint, except `until`, which would seem
 * to limit what the checkpoint covers.
 */
const checkTerms = (kind: Kind, args: ParsedArgs): void => {
  const idle = wordsBesides(args, [...TERMS[kind], 'anyway', 'data', 'json']);
  const term = idle.find((word) => (kind === 'checkpoint' ? word === 'until' : word !== 'reason'));
  if (term !== undefined) {
    throw new Fault(
      'usage',
      `"propose ${kind}" has no "${term}", so nothing is signed. Its words are: ${TERMS[kind].join(', ')}`,
    );
  }
  withoutIdle(args, idle, `with "propose ${kind}"`);
};

const printProposed = ({
  id,
  gist,
  voted,
  refused,
  peers,
  limits,
  notes,
}: ResultOf<'council.propose'>): readonly string[] => [
  `proposed ${short(id)}: ${gist}; sent to ${counted(peers, 'peer', 'peers')}`,
  ...(voted ? ['you voted for it'] : []),
  ...(refused === null ? [] : [`you have not voted for it: ${refused}`]),
  ...limits,
  ...notes,
];

export const propose = subcommand({
  summary:
    'proposes a certificate; WHAT begins with member, members, currency, checkpoint, grant, ruling, stewards or replace',
  usage: 'WHAT',
  forms: FORMS,
  restMax: 3,
  words: proposalWords,
  async run(home, args) {
    const wish = await wishOf(args);
    checkTerms(wish.kind === 'newcomers' ? 'member' : wish.kind, args);
    const asked = { ...wish, ...(args.values.has('anyway') && { anyway: true }) };
    const answer = await ask(home, 'council.propose', asked);
    return show(answer, args, printProposed);
  },
});

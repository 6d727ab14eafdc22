/** Mutants of 07.11: what is believed. */
import type { Mutant } from '#labs/harness/matrix/mutant.ts';

export const liars: readonly Mutant[] = [
  {
    name: 'opens-nothing',
    misconception: 'It has the shape of a record, and the sender has checked it.',
    edits: [
      {
        file: 'gossip.ts',
        find: `const opened = records.open(claim);
    if (!opened.ok) return \`record_\${opened.status}\`;`,
        replace: `const opened = { value: claim as unknown as SignedRecord };
    if (id === undefined) return 'record_malformed';`,
      },
    ],
    killedBy: '07.11',
    diagnosis: 'took-what-is-not-genuine',
  },
  {
    name: 'trusts-answers',
    misconception: 'I have asked for this one by its id, so the answer is what I asked for.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'const take = (claims: readonly Json[], from: Did) => {',
        replace: 'const take = (claims: readonly Json[], from: Did, asked = false) => {',
      },
      { file: 'gossip.ts', find: 'const asked = missing();', replace: 'const before = missing();' },
      { file: 'gossip.ts', find: '!asked.includes(id)', replace: '!before.includes(id)' },
      {
        file: 'gossip.ts',
        find: 'const opened = open(claim);',
        replace: 'const opened = asked ? (claim as unknown as SignedRecord) : open(claim);',
      },
      {
        file: 'gossip.ts',
        find: 'return take(message.records, peer).effects;',
        replace: 'return take(message.records, peer, true).effects;',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'took-what-is-not-genuine',
  },
  {
    name: 'remembers-refusals',
    misconception: 'What I have refused once I need not look at again.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'if (id !== undefined && isHere(id)) return',
        replace: 'if (id !== undefined && (isHere(id) || refused.has(id))) return',
      },
      {
        file: 'gossip.ts',
        find: '    if (!opened.ok) return `record_${opened.status}`;',
        replace:
          '    if (!opened.ok && id !== undefined) refused.add(id);\n    if (!opened.ok) return `record_${opened.status}`;',
      },
      {
        file: 'gossip.ts',
        find: 'const listeners = new Set<Did>();',
        replace: 'const listeners = new Set<Did>();\n  const refused = new Set<RecordId>();',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'refuses-what-is-genuine',
    place: { file: 'gossip.ts', symbol: 'open' },
  },
  {
    name: 'topic-unchecked',
    misconception: 'The message is about this topic, so the entry in it is as well.',
    edits: [
      {
        file: 'gossip.ts',
        find: "    if (opened.value.topic !== topic) return 'record_topic_unknown';\n",
        replace: '',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'took-what-is-not-genuine',
  },
  {
    name: 'waits-without-bound',
    misconception: 'What waits is genuine, so there can never be much of it.',
    edits: [
      {
        file: 'gossip.ts',
        find: '    waiting = waiting.slice(-settings.waitingMax);\n',
        replace: '',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'waits-without-bound',
  },
  {
    name: 'never-gives-up',
    misconception: 'What an entry names must exist somewhere, so I keep asking.',
    edits: [{ file: 'gossip.ts', find: '          giveUp(message.missing);\n', replace: '' }],
    killedBy: '07.9',
    diagnosis: 'asks-in-vain',
    place: { file: 'gossip.ts', symbol: 'giveUp' },
  },
  {
    name: 'waits-for-the-refused',
    misconception: 'I have refused the entry, so it is done.',
    edits: [
      {
        file: 'gossip.ts',
        find: '      if (FINAL.includes(opened as GossipEvent)) giveUp([claimedId(claim)!]);\n',
        replace: '',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'waits-for-the-refused',
    place: { file: 'gossip.ts', symbol: 'take' },
  },
  {
    name: 'waits-for-what-does-not-fit',
    misconception: 'What the log refuses is gone, and nothing else changes.',
    edits: [{ file: 'gossip.ts', find: '      else giveUp([record.id]);\n', replace: '' }],
    killedBy: '07.11',
    diagnosis: 'waits-for-the-unfit',
    place: { file: 'gossip.ts', symbol: 'settle' },
  },
  {
    name: 'ignores-what-the-log-says',
    misconception: 'Nothing that it names is missing, so it is in the log now.',
    edits: [
      {
        file: 'gossip.ts',
        find: '      if (log.add(record)) entered.push(record);\n      else giveUp([record.id]);\n',
        replace: '      log.add(record);\n      entered.push(record);\n',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'stored-what-does-not-fit',
    place: { file: 'gossip.ts', symbol: 'settle' },
  },
  {
    name: 'asks-for-what-came',
    misconception: 'After each message I ask its sender for all that is still missing.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'const lacking = missing().filter((id) => !asked.includes(id));',
        replace: 'const lacking = missing();',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'asks-for-what-came',
    place: { file: 'gossip.ts', symbol: 'take' },
  },
  {
    name: 'one-bad-spoils-all',
    misconception: 'One bad claim shows that the peer lies, so I take nothing of that message.',
    edits: [
      {
        file: 'gossip.ts',
        find: '    const asked = missing();\n',
        replace:
          "    const asked = missing();\n    if (claims.some((claim) => !records.open(claim).ok)) {\n      return { fresh: [], effects: [note('record_malformed', from)] };\n    }\n",
      },
    ],
    killedBy: '07.11',
    diagnosis: 'one-refusal-spoils-all',
    place: { file: 'gossip.ts', symbol: 'take' },
  },
  {
    name: 'believes-that-there-is-more',
    misconception: 'The peer says itself that there is more, so I ask on.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'return fresh.length > 0 ? [',
        replace: 'return fresh.length > 0 || response.truncated ? [',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'pulls-without-end',
    place: { file: 'gossip.ts', symbol: 'pulled' },
  },
  {
    name: 'asks-on-without-end',
    misconception: 'The peer claims more than it sent, so I ask on.',
    edits: [
      {
        file: 'gossip.ts',
        find: 'const { fresh, effects } = take(',
        replace: 'const { effects } = take(',
      },
      {
        file: 'gossip.ts',
        find: 'return fresh.length > 0 ? [...effects, ...pull(peer, question.claim)] : effects;',
        replace: 'return [...effects, ...pull(peer, question.claim)];',
      },
    ],
    killedBy: '07.11',
    diagnosis: 'pulls-without-end',
    place: { file: 'gossip.ts', symbol: 'pulled' },
  },
];

/** Mutants of 07.6: what waits, and questions by name. */
import { inFile, type Mutant } from '#labs/harness/matrix/mutant.ts';

const inGossip = inFile('gossip.ts');

export const waiting: readonly Mutant[] = [
  {
    name: 'drops-what-waits',
    misconception: 'It does not fit yet, so I drop it; it will come again.',
    edits: inGossip(
      'else waiting = [...waiting, opened];',
      'else if (log.missing(opened).length === 0) waiting = [...waiting, opened];',
    ),
    killedBy: '07.6',
    diagnosis: 'drops-what-waits',
    listedAs: ['An entry with a missing'],
  },
  {
    name: 'room-for-one',
    misconception:
      'The newest entry names all that came before it, so it is enough that this one waits.',
    edits: inGossip('else waiting = [...waiting, opened];', 'else waiting = [opened];'),
    killedBy: '07.5',
    diagnosis: 'stores-other-entries',
    place: { file: 'gossip.ts', symbol: 'take' },
  },
  {
    name: 'never-asks-by-name',
    misconception: 'What is missing is on its way; I only have to wait.',
    edits: inGossip(
      '...announce(fresh, from), ...ask(lacking, from)] };',
      '...announce(fresh, from)] };',
    ),
    killedBy: '07.6',
    diagnosis: 'waits-without-asking',
    place: { file: 'gossip.ts', symbol: 'take' },
  },
  {
    name: 'asks-once',
    misconception: 'I have asked for it, so it will come.',
    edits: [
      ...inGossip(
        "return peer === self ? [again] : [send(peer, { type: 'request', topic, ids }), again];",
        "return peer === self ? [] : [send(peer, { type: 'request', topic, ids })];",
      ),
      ...inGossip("    const again = later(settings.requestRetryMs, 'ask');\n", ''),
    ],
    killedBy: '07.6',
    diagnosis: 'asks-once',
  },
  {
    name: 'answers-no-request',
    misconception: 'A request is a kind of message that I send; nothing has to be done on receipt.',
    edits: inGossip('return answer(peer, message.ids);', 'return [];'),
    killedBy: '07.6',
    diagnosis: 'request-unanswered',
    place: { file: 'gossip.ts', symbol: 'answer' },
  },
  {
    name: 'ignores-answers',
    misconception: 'An answer tells me who has it; then I wait for it to be announced.',
    edits: inGossip('return take(message.records, peer).effects;', 'return [];'),
    killedBy: '07.6',
    diagnosis: 'dropped-on-arrival',
  },
  {
    name: 'settles-once',
    misconception: 'I go through what waits once, and let in whatever is ready.',
    edits: inGossip(
      'for (let record = ready(); record; record = ready()) {',
      'for (const record of waiting.filter((each) => log.missing(each).length === 0)) {',
    ),
    killedBy: '07.6',
    diagnosis: 'left-waiting',
    place: { file: 'gossip.ts', symbol: 'addReady' },
    listedAs: ['One arrival'],
  },
  {
    name: 'rings-without-asking',
    misconception: 'The timer reminds me that I have asked; the answer is on its way.',
    edits: inGossip(
      'return peer === undefined ? [] : ask(missing(), peer);',
      'return peer === undefined || missing().length > 0 ? [] : ask(missing(), peer);',
    ),
    killedBy: '07.6',
    diagnosis: 'rings-without-asking',
    place: { file: 'gossip.ts', symbol: 'askAgain' },
  },
  {
    name: 'denies-what-it-sends',
    misconception: 'The answer repeats the ids that I was asked for.',
    edits: inGossip('missing: absent }', 'missing: ids }'),
    killedBy: '07.6',
    diagnosis: 'denies-what-it-holds',
    place: { file: 'gossip.ts', symbol: 'answer' },
  },
  {
    name: 'never-says-what-it-lacks',
    misconception: 'I answer with what I have; what is not in the answer I do not have.',
    edits: inGossip('missing: absent }', 'missing: [] }'),
    killedBy: '07.6',
    diagnosis: 'answers-without-a-word',
    place: { file: 'gossip.ts', symbol: 'answer' },
  },
  {
    name: 'newest-first',
    misconception: 'The order of the entries that entered together does not matter.',
    edits: inGossip('entered.push(record)', 'entered.unshift(record)'),
    killedBy: '07.6',
    diagnosis: 'effect-before-cause',
  },
  {
    name: 'asks-with-a-set',
    misconception: 'Each id once: that is a Set.',
    edits: inGossip('topic, ids }), again', 'topic, ids: new Set(ids) as never }), again'),
    killedBy: '07.6',
    diagnosis: 'message-malformed',
  },
  {
    name: 'no-timer-for-a-file',
    misconception: 'Without a sender there is no request, and so nothing to repeat.',
    edits: inGossip('peer === self ? [again] :', 'peer === self ? [] :'),
    killedBy: '07.6',
    diagnosis: 'stores-other-entries',
  },
];

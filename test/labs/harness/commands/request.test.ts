/** The words of `npm run lab`: three spellings of a lab, every action, and what is refused. */
import { describe, expect, it, vi } from 'vitest';
import { readRequest } from '#labs/harness/commands/request.ts';

const read = (text: string) => readRequest(text === '' ? [] : text.split(' '));
const brief = (text: string): unknown => {
  const request = read(text);
  const { action, lab, check, of, seed, token, phase, json, all, withMine, words } = request;
  const more = { check, of, seed, token, phase: phase?.number };
  return {
    action,
    lab: lab?.number,
    ...Object.fromEntries(Object.entries(more).filter(([, value]) => value !== undefined)),
    ...(json ? { json } : {}),
    ...(all ? { all } : {}),
    ...(withMine ? { withMine } : {}),
    ...(words.length > 0 ? { words } : {}),
  };
};

describe('words that are understood', () => {
  it.each([
    ['', { action: 'map' }],
    ['json', { action: 'map', json: true }],
    ['7', { action: 'grade', lab: '07' }],
    ['07', { action: 'grade', lab: '07' }],
    ['lab-07-gossip-sync', { action: 'grade', lab: '07' }],
    ['gossip', { action: 'grade', lab: '07' }],
    [
      '07 of ../x seed abc json',
      { action: 'grade', lab: '07', of: '../x', seed: 'abc', json: true },
    ],
    ['07 of solution watch', { action: 'watch', lab: '07', of: 'solution' }],
    ['07 hint', { action: 'hint', lab: '07' }],
    ['07 hint 07.4', { action: 'hint', lab: '07', check: '07.4' }],
    ['07 07.4 hint', { action: 'hint', lab: '07', check: '07.4' }],
    ['hint 07.4', { action: 'hint', lab: '07', check: '07.4' }],
    ['07 hint all', { action: 'hint', lab: '07', all: true }],
    ['hint 07.8 all', { action: 'hint', lab: '07', check: '07.8', all: true }],
    ['07 all as ann', { action: 'grade', lab: '07', all: true }],
    ['07 watch all', { action: 'watch', lab: '07', all: true }],
    ['07 of all seed all as ann all', { action: 'grade', lab: '07', of: 'all', seed: 'all' }],
    ['07 test', { action: 'test', lab: '07' }],
    ['07 watch test of ../x', { action: 'test', lab: '07', of: '../x' }],
    ['test', { action: 'test' }],
    ['07 of test seed test', { action: 'grade', lab: '07', of: 'test', seed: 'test' }],
    ['read', { action: 'read' }],
    ['07 read', { action: 'read', lab: '07' }],
    ['07 of read seed read', { action: 'grade', lab: '07', of: 'read', seed: 'read' }],
    ['07 questions 07.14 ann', { action: 'questions', lab: '07', check: '07.14' }],
    ['07 case 07.14 ann', { action: 'questions', lab: '07', check: '07.14' }],
    ['07 as ann questions', { action: 'questions', lab: '07' }],
    [
      '07 of questions seed questions',
      { action: 'grade', lab: '07', of: 'questions', seed: 'questions' },
    ],
    ['name ann read', { action: 'name' }],
    ['name my test', { action: 'name' }],
    ['diff 7', { action: 'diff', lab: '07' }],
    ['07 reset', { action: 'reset', lab: '07' }],
    ['07 undo', { action: 'undo', lab: '07' }],
    ['07 give-up', { action: 'give-up', lab: '07' }],
    ['07 debug', { action: 'debug', lab: '07' }],
    ['07 with mine', { action: 'grade', lab: '07', withMine: true }],
    ['07 versus of ../x', { action: 'versus', lab: '07', of: '../x' }],
    [
      '07 graft nodes 5 of ../x loss 0.2',
      {
        action: 'graft',
        lab: '07',
        of: '../x',
        words: ['nodes', '5', 'loss', '0.2'],
      },
    ],
    ['replay 07.4-42-3a0-9f3c1b-k7', { action: 'replay', token: '07.4-42-3a0-9f3c1b-k7' }],
    ['07 07.4', { action: 'grade', lab: '07', check: '07.4' }],
    ['7.12', { action: 'grade', lab: '07', check: '07.12' }],
    ['07.4 watch', { action: 'watch', lab: '07', check: '07.4' }],
    ['gate 1', { action: 'gate', phase: 1 }],
    ['gate 01 of ../x json', { action: 'gate', phase: 1, of: '../x', json: true }],
    ['gate 1 envelope', { action: 'gate', phase: 1, json: true }],
    ['07 debug json envelope', { action: 'debug', lab: '07', json: true }],
    ['07 of envelope', { action: 'grade', lab: '07', of: 'envelope' }],
    ['capstone', { action: 'capstone' }],
    ['capstone seed x of ../x', { action: 'capstone', seed: 'x', of: '../x' }],
    [
      'capstone of stay seed stay json',
      { action: 'capstone', of: 'stay', seed: 'stay', json: true },
    ],
    ['name ann stay', { action: 'name' }],
    ['07 help', { action: 'help', lab: '07' }],
  ])('%s', (text, expected) => {
    expect(brief(text)).toEqual({ lab: undefined, ...expected });
  });
});

describe('words that are refused', () => {
  it.each([
    ['07 wach', 'did you mean "watch"?'],
    ['wach', 'did you mean "watch"?'],
    ['07 hints', 'did you mean "hint"?'],
    ['lab-07-gosip-sync', 'did you mean "lab-07-gossip-sync"?'],
    ['99', 'this kit has no lab "99"; it has 00, 01, '],
    ['98', 'this kit has no lab "98"; it has 00, 01, '],
    ['xyzzy', 'this kit has no lab "xyzzy"; it has 00, 01, '],
    ['hint', '"hint" needs a lab. For the first one, type: npm run lab 01 hint'],
    ['of ../x', 'type: npm run lab 01 of ../x'],
    ['07 reset 07.4', '"reset" is not about one check: leave out 07.4'],
    ['gate', '"gate" needs a value (NUMBER)'],
    ['gate 9', 'this kit has no gate "9"; it has 1 (Foundations)'],
    ['07 gate 1', 'a gate is about all labs so far: leave out the lab'],
    ['07 capstone', 'the capstone is about several layers: type capstone with gossip'],
    ['capstone with gosip', 'with: "gosip" is not one of content, '],
    ['capstone with gossip without frames', 'use "with" or "without", not both'],
    ['stay', 'type capstone stay'],
    ['07 stay', 'type capstone stay'],
    ['capstone stay json', 'use "json" or "stay", not both'],
    ['07 watch hint', '"watch" and "hint" are two commands'],
    ['test watch', 'type: npm run lab 01 test watch'],
    ['07 reset all', '"all" does not go with "reset"'],
    ['07 watch json', '"json" does not go with "watch"'],
    ['07 watch envelope', '"envelope" does not go with "watch"'],
    ['07 html envelope', 'use "html" or "envelope", not both'],
    ['07 reset of ../x', '"of" does not go with "reset"'],
    ['07 hint 07.4 07.5', 'unexpected argument "07.5"'],
    ['07 hint 08.1', 'check 08.1 does not belong to lab 07'],
    ['hint 99.1', 'this kit has no lab "99"'],
    ['07 with yours', 'with: expected mine, got yours'],
    ['07 of', '"of" needs a value (PATH)'],
    ['07 07', 'unexpected argument "07"'],
  ])('%s', (text, message) => {
    expect(() => read(text)).toThrow(message);
    expect(() => read(text)).toThrow(expect.objectContaining({ code: 'usage' }) as Error);
  });
});

it.each([
  ['gate 1', 'seed x'],
  ['07', 'without frames'],
  ['07 watch', 'watch'],
])('%s is read without %s, which gets a warning', (text, idle) => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {});
  expect(read(`${text} ${idle}`)).toEqual(read(text));
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining(`"${idle.split(' ')[0]}" has no effect`)],
  ]);
  warn.mockRestore();
});

/**
 * The fixed inputs for the learner's `read` in check 01.7 (content addressing). In each list, the inputs for the most
 * frequent mistakes come first.
 */

export const PLAIN_JSON: readonly string[] = [
  '{"hours":5,"to":"ben"}',
  '{"hours":5,"hours":500}',
  '{"hours":9007199254740993}',
  // The largest integer that is exact, and the first that may have been rounded by its author.
  '{"hours":9007199254740991}',
  '{"hours":9007199254740992}',
  String.raw`{"hours":5,"h\u006furs":500}`,
  '{"body":{"hours":5,"hours":500}}',
  '[{"hours":5,"hours":500}]',
  '{"hours":1e16}',
  // These only look as if a key came twice, or a number were too large.
  '{"body":{"hours":5},"hours":500}',
  String.raw`{"hours":5,"memo":"\"hours\":5"}`,
  '{"account":"89370400440532013000"}',
  '{"hours":0.30000000000000004}',
  // These escapes decode to characters that some code counts in order to find a duplicate key.
  ...[
    String.raw`"\u003a"`,
    String.raw`"\u0022\u0022"`,
    String.raw`"\u0022:"`,
    String.raw`"\""`,
  ].flatMap((memo) => [`{"memo":1,"memo":${memo}}`, `{"memo":${memo},"memo":"roof"}`]),
  '{"hours":1e400}',
  String.raw`{"memo":"roof \ud83d"}`,
  // JavaScript puts integer keys in numeric order, and a canonical form does not.
  '{"10":5,"9":500}',
  'null',
  '"ben"',
  '[]',
  // A depth counter must also go down after an empty list or object.
  ...['[]', '{}'].map((empty) => `[${Array.from({ length: 1_100 }, () => empty).join()}]`),
];

export const PLAIN_NO_JSON: readonly string[] = [
  '',
  '{"hours":5',
  '{"hours":5,}',
  "{'hours':5}",
  '{hours:5}',
  '{"hours":5}}',
  '// roof\n{"hours":5}',
  '{"hours":/* roof */5}',
  '[5 6]',
  '[5] 6',
  '[NaN]',
  '[05]',
  '[5.]',
  '[.5]',
  '[+5]',
  '[True]',
  '["roof\ndoor"]',
  String.raw`["\x41"]`,
  '\ufeff5',
];

export const AWKWARD_JSON: readonly string[] = [
  // A scanner must find the second key behind all of these.
  ...[
    '{}',
    '[]',
    '{"to":1}',
    '[{}]',
    '0',
    'null',
    '"}"',
    '"{"',
    '"]"',
    '"["',
    '","',
    String.raw`"a\\"`,
  ].map((value) => `{"hours":${value},"hours":5}`),
  ...[' ', '\t', '\n', '\r'].map((space) => `{"to":1,${space}"to"${space}:2}`),
  ...['""', '"__proto__"', '"1"', '"a b"', String.raw`"a\\"`, String.raw`"a\""`].map(
    (key) => `{${key}:1,${key}:2}`,
  ),
  String.raw`{"/":1,"\/":2}`,
  '{"a":1,"b":2,"c":3,"a":4}',
  '[{},[{"to":1,"to":2}]]',
  // This one is as long as its canonical form.
  '{"":0,"":1e7}',
  // Other spellings and positions of values that have no canonical form.
  '9007199254740993',
  '[-9007199254740992]',
  '[9007199254740993.0]',
  '[9.1E+15]',
  '[-1e400]',
  String.raw`{"\ud83d":5}`,
  String.raw`"\uDE00"`,
  String.raw`{"\ud83d":1,"\ude00":2}`,
  String.raw`["\ud83d","\ude00"]`,
  // These are harmless, and each has a value that a hand-written parser can get wrong.
  ' { "a b" : [ "c  d" , true ] }\r\n',
  String.raw`["\ud83d\ude00\/\u0041", 1E2, -1.50e-1]`,
  '{ "__proto__": { "hours": 5 } }',
];

export const AWKWARD_NO_JSON: readonly string[] = [
  ' ',
  'undefined',
  'tr ue',
  '5 0',
  '[5,]',
  '-',
  '"a',
  '"a\tb"',
  '\u00A05',
  '5\f',
  '{"a" 5}',
  String.raw`"\u12"`,
];

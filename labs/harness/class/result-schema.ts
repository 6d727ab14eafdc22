/**
 * The schema of one lab's result, `murmuration/result/1`, with which stored results are read. It matches the grader's
 * type `Result`.
 */
import * as z from 'zod';
import type { CheckResult, Result } from '../grading/result.ts';

const text = z.string().exactOptional();
const count = z.int().nonnegative();

const or = z.array(z.string()).exactOptional();
const isLineUnknown = z.boolean().exactOptional();
const where = z.object({ file: z.string(), line: count, symbol: text, or, isLineUnknown });

const traceLine = z.object({
  atMs: z.number().exactOptional(),
  inMs: z.boolean().exactOptional(),
  text: z.string(),
  bad: z.boolean().exactOptional(),
  mark: text,
  printed: z.boolean().exactOptional(),
  nodes: z.array(z.string()).exactOptional(),
  isNeeded: z.boolean().exactOptional(),
  sources: z.array(z.object({ file: z.string(), line: count })).exactOptional(),
});

const finding = z.object({
  diagnosis: z.string(),
  headline: z.string(),
  input: text,
  saw: z.string(),
  expected: z.string(),
  because: z.string(),
  trace: z.array(traceLine).exactOptional(),
  call: text,
  place: z.object({ file: z.string(), symbol: z.string(), or, isLineUnknown }).exactOptional(),
  about: z.object({ node: z.string(), entry: text, event: count.exactOptional() }).exactOptional(),
  explainedBy: text,
});

const check = z.object({
  id: z.string(),
  verb: z.enum(['implement', 'trace', 'explain', 'debug']),
  law: z.string(),
  verdict: z.enum(['pass', 'fail', 'unfinished', 'blocked', 'environment', 'defect']),
  points: count,
  pointsMax: count,
  tried: count,
  finding: finding.exactOptional(),
  reason: text,
  input: text,
  where: where.exactOptional(),
  waitsFor: text,
  blockedBy: text,
  task: text,
  token: text,
  events: count.exactOptional(),
  printed: text,
  printedByNodes: text,
  asks: z.boolean().exactOptional(),
  proved: text,
  standIns: z
    .array(z.object({ file: z.string(), symbol: z.string(), fails: z.string() }))
    .exactOptional(),
  leftOut: z.object({ inputs: count, reportedBy: z.array(z.string()) }).exactOptional(),
  goal: z.object({ isMet: z.boolean(), text: z.string() }).exactOptional(),
}) satisfies z.ZodType<CheckResult>;

const remark = z.object({
  check: z.string(),
  name: z.string(),
  text: z.string(),
  input: z.string(),
  finding: finding.exactOptional(),
  reason: text,
  where,
});

export const resultSchema = z.object({
  schema: z.literal('murmuration/result/1'),
  lab: z.string(),
  subject: z.string(),
  seed: z.string(),
  code: z.string(),
  problem: z
    .object({
      kind: z.enum(['syntax', 'import', 'threw', 'export', 'ended', 'time', 'memory']),
      reason: z.string(),
      where: where.exactOptional(),
    })
    .exactOptional(),
  checks: z.array(check),
  remarks: z.array(remark).exactOptional(),
  points: count,
  pointsMax: count,
  notCovered: z.string(),
}) satisfies z.ZodType<Result>;

/** The example of the lab page, call by call, is what correct limiters do; so are its tables of numbers. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  RATES,
  TRUST_CLASSES,
  type CreateLimiter,
  type TrustClass,
} from '#given/lab-04-trust-gate';
import { crowdCheck } from '#labs/lab-04-trust-gate/checks/crowd.ts';
import { createLimiter as reference } from '#labs/lab-04-trust-gate/reference.ts';
import { createLimiter as solution } from '#solutions/lab-04-trust-gate/trust.ts';

const page = readFileSync('labs/lab-04-trust-gate/README.md', 'utf8');
const [, example = ''] = /^### An example$(.*?)^#/ms.exec(page) ?? [];

const rows = [...example.matchAll(/`isHeard\((\d+), '(\w+)', '(\w+)'\)` *\| `(true|false)`/g)].map(
  ([, now, peer = '', trust, answer]) => ({
    now: Number(now),
    peer,
    trust: trust as TrustClass,
    answer: answer === 'true',
  }),
);

describe('the lab page', () => {
  it.each<[string, CreateLimiter]>([
    ['the plain solution', solution],
    ['the reference', reference],
  ])('has an example that is what %s does', (_, create) => {
    const isHeard = create(64);
    expect(rows.length).toBeGreaterThan(8);
    expect(rows.map(({ now, peer, trust }) => isHeard(now, peer, trust))).toEqual(
      rows.map(({ answer }) => answer),
    );
  });

  it.each(crowdCheck.rules!)('names the rule $name as the verdict and the stub do', ({ name }) => {
    const stub = readFileSync('labs/lab-04-trust-gate/stub/trust.ts', 'utf8');
    expect(name.length).toBeLessThanOrEqual(28);
    expect(page).toContain(`| ${name} `);
    expect(stub.toLowerCase()).toContain(`- ${name}:`);
  });

  it.each(TRUST_CLASSES)('says what a peer that is %s may send', (trust) => {
    const { perSecond, burst } = RATES[trust];
    expect(page).toMatch(new RegExp(`^\\| ${trust} +\\| ${burst} +\\| ${perSecond} +\\|$`, 'm'));
  });
});

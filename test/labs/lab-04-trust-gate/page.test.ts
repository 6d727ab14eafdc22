/** The lab page has the rules and the rates of the checks. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { RATES, TRUST_CLASSES } from '#given/lab-04-trust-gate';
import { crowdCheck } from '#labs/lab-04-trust-gate/checks/crowd.ts';

const page = readFileSync('labs/lab-04-trust-gate/README.md', 'utf8');

describe('the lab page', () => {
  it.each(crowdCheck.rules!)('names the rule $name as the verdict and the stub do', ({ name }) => {
    const stub = readFileSync('labs/lab-04-trust-gate/stub/trust.ts', 'utf8');
    expect(name.length).toBeLessThanOrEqual(28);
    expect(page.toLowerCase()).toContain(`**${name}.**`);
    expect(stub.toLowerCase()).toContain(`- ${name}:`);
  });

  it.each(TRUST_CLASSES)('says what a peer that is %s may send', (trust) => {
    const { perSecond, burst } = RATES[trust];
    expect(page).toMatch(new RegExp(`^\\| ${trust} +\\| ${burst} +\\| ${perSecond} +\\|$`, 'm'));
  });
});

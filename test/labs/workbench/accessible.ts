/** Asks axe about a page of the workbench. */
import axe from 'axe-core';
import { expect } from 'vitest';

/** The page has no serious violation, and does not scroll sideways. */
export const expectAccessible = async ({ page }): Promise<void> => {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(
    "axe.run({ preload: false, iframes: false, resultTypes: ['violations'] })",
  );
  const serious = violations.filter(({ impact }) => ['serious', 'critical'].includes(impact));
  expect(serious.map(({ id, nodes }) => `${id}: ${nodes[0].html}`)).toEqual([]);
  expect(
    await page.evaluate('document.documentElement.scrollWidth - innerWidth'),
  ).toBeLessThanOrEqual(0);
};

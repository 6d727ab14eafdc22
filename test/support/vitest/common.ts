/** The settings of vitest that the everyday tests and the long ones have in common. */
import { defineConfig } from 'vitest/config';
import { plainImports } from './plain-imports.ts';

export const common = defineConfig({
  plugins: [plainImports],
  test: {
    // They end what hangs, after the deadline of a single wait (test/support/deadline.ts). No test fails
    // because a shared machine was slow.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // A golden that is not there is a failing test, not a file to be written: `vitest run -u` writes it.
    update: 'none',
    // Packages are imported as Node.js imports them, without a proxy around each one.
    deps: { interopDefault: false },
    setupFiles: ['test/support/vitest/properties.ts', 'test/support/vitest/tidy.ts'],
  },
});

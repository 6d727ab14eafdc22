/** A course folder with pnpm, which hides the kit's dependencies. install.long.test.ts has further installers. */
import { describeInstaller } from '#test/support/installers.ts';

describeInstaller('pnpm', 'pnpm@12.31.0');

/** Makes the `package.json` of a handout for students, with only the scripts that work without solutions. */
import { CLASS_FILE } from '#labs/harness/context/class-file.ts';

/** The scripts that are removed. They need solutions, tests or lecture slides that students do not have. */
const SCRIPTS = [
  'bench',
  'ci',
  'lectures',
  'matrix',
  'pictures',
  'renew',
  'test:long',
  'test:site',
  'test:system',
];

interface Manifest {
  readonly files: readonly string[];
  readonly scripts: { readonly [name: string]: string };
}

export const manifestFor = (text: string): string => {
  const manifest = JSON.parse(text) as Manifest;
  const scripts = Object.entries(manifest.scripts).filter(([name]) => !SCRIPTS.includes(name));
  const files = manifest.files.filter((file) => !file.startsWith('solutions/'));
  const changed = {
    ...manifest,
    // A handout is for one class, and must not be published to the npm registry.
    private: true,
    files: [...new Set([...files, CLASS_FILE])],
    scripts: Object.fromEntries(scripts),
  };
  return `${JSON.stringify(changed, null, 2)}\n`;
};

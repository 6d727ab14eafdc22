/**
 * The files that `murmuration-kit new` writes into a course folder. They are only those that a learner owns. The first
 * `npm run lab 07` adds the files of that lab.
 */
import { toolVersions } from '../context/tools.ts';
import { KIT } from '../context/manifest.ts';
import { COURSE_FOLDER, editorFilesOf } from './editor-files.ts';

export const COMMANDS = {
  lab: 'the map of the course; lab 01 begins the first lab',
  grade: 'the points of all your labs, and a page about them',
  demo: 'three nodes trade, part and agree again',
  node: 'a node of your own',
  sim: 'many nodes over a simulated network',
  swarm: 'up to a million agents that gossip',
} as const;

const json = (value: object): string => `${JSON.stringify(value, undefined, 2)}\n`;

/** Whether the address names a packed kit in the course folder. */
const isFile = (address: string): boolean => address.endsWith('.tgz') && !address.includes('/');

/**
 * npm 12 installs from a repository or a URL only if `.npmrc` permits it. `root` permits the addresses in package.json,
 * and none that a dependency names.
 */
const npmrc = (address: string): { readonly '.npmrc'?: string } => {
  if (address.startsWith('file:') || address.startsWith('^')) return {};
  const setting = address.startsWith('http') ? 'allow-remote' : 'allow-git';
  const reason = '# Lets npm install the kit from its address in package.json.';
  return { '.npmrc': `${reason}\n${setting}=root\n` };
};

/** The programs of the chapters need packages that only the kit names, such as tsx. */
const FLAT = '# All packages lie in node_modules/, where the programs of the chapters find them.';

const PNPM = `${FLAT}
nodeLinker: hoisted
# These packages bring what their scripts would build.
allowBuilds:
  classic-level: false
  esbuild: false
# pnpm 9 needs this line.
packages: []
`;

/** The package.json. It has no name, which npm needs only for publishing, so the folder may be called anything. */
const manifest = (address: string): string =>
  json({
    private: true,
    type: 'module',
    imports: { '#*': `${KIT}/lab/*` },
    scripts: {
      ...Object.fromEntries(Object.keys(COMMANDS).map((name) => [name, `${KIT} ${name}`])),
      test: `${KIT} lab test`,
      docs: `${KIT} lab read`,
    },
    dependencies: { [KIT]: address },
    devDependencies: toolVersions(),
    // These packages come prebuilt, so their install scripts are not needed.
    allowScripts: { 'classic-level': false, esbuild: false },
  });

/** How to upgrade the kit. */
const upgradeOf = (address: string): string =>
  isFile(address)
    ? `copy the new file of the kit into this folder, and type \`npm install ./FILE\`. You can delete the
  old file then.`
    : `\`npm ${address.startsWith('^') ? `install ${KIT}@latest` : `update ${KIT}`}\`.`;

const readme = (address: string): string => `# My course

You rebuild a replicated ledger in 13 labs. Your code then runs in a real node.

| type | what it does |
| --- | --- |
| \`npm install\` | installs the kit; type it once |
| \`npm run lab read\` | opens the chapters and the manual as a book in your browser, without a network |
| \`npm run lab\` | shows the map of the course, and what comes next |
| \`npm run lab watch\` | makes your files, grades them at every save, and leads from lab to lab |
| \`npm test\` | runs your own tests of all labs, the files NAME.test.ts |
| \`npm run grade\` | shows the points of all your labs |

- Begin with [the first chapter](node_modules/${KIT}/modules/01-environment.md). Then read
  [the plan of the course](node_modules/${KIT}/modules/README.md).
- Each lab has a page, such as [the page of lab 01](node_modules/${KIT}/labs/lab-01-content-address/README.md).
- Your files of a lab are in \`lab-01-content-address/\`. Where a page says \`labs/mine/lab-01-content-address/\`, it means
  this folder.
- The programs of the chapters are in \`modules/run/\`. \`npm run lab\` adds those that are missing. If you delete one that
  you have changed, you get the original again.
- In VS Code, F5 [debugs the lab of the open file](node_modules/${KIT}/modules/manual/grading.md#editor-and-debugger).
- Everything outside of \`node_modules/\` is yours. An upgrade changes nothing there but imports of moved files in
  \`modules/run/\`.
- To upgrade the kit: ${upgradeOf(address)}
- npm may warn about an install script of the kit. The kit does not need it.
- pnpm, Yarn and Bun can install this folder too. \`pnpm-workspace.yaml\` and \`.yarnrc.yml\` are settings for pnpm and Yarn.
- To keep a history of your work: \`git init\`. Git ignores the keys of your nodes and the progress on the map.
`;

/** The texts of the files, by their paths in the folder. */
export const filesOf = (address: string): { readonly [name: string]: string } => ({
  'package.json': manifest(address),
  'tsconfig.json': json({
    extends: `${KIT}/tsconfig.course.json`,
    include: ['lab-*/**/*'],
  }),
  // Private keys are in a node's folder, and in its backups.
  '.gitignore':
    'node_modules/\n.yarn/\nreports/\n.murmuration/\n.state/\nkey.json\n*.backup\n*.backup.*.tmp\ninvitation.txt\n',
  'README.md': readme(address),
  'pnpm-workspace.yaml': PNPM,
  '.yarnrc.yml': `${FLAT}\nnodeLinker: node-modules\n`,
  ...npmrc(address),
  ...Object.fromEntries(
    Object.entries(editorFilesOf(COURSE_FOLDER)).map(([name, value]) => [name, json(value)]),
  ),
});

/**
 * The commands `node backup` and `node restore`: copy a data directory into a file, and make a new one from that file.
 */
import { execFile } from 'node:child_process';
import { dirname, resolve as absolute } from 'node:path';
import { accepted } from '#contracts/outcome.ts';
import type { Made } from '#reference/daemon/backup/backup.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { pairs, quoted } from '#reference/terminal/text.ts';
import { show, subcommand } from '../subcommand.ts';

/** What to know about the key in a backup. */
const aboutKey = ({ key, file }: Made, { directory }: Home): readonly string[] =>
  key === 'sealed'
    ? ['The secret key in it is encrypted: without its passphrase nobody can use it.']
    : [
        'The secret key in it is not encrypted: anybody with this file can sign as its owner.',
        `To encrypt it with a passphrase: npm run node backup ${quoted(file)} sealed data ${quoted(directory)}`,
      ];

/** The exit code of `git check-ignore` for a file in a repository that no rule names. */
const NOT_IGNORED = 1;

/** Whether `git add` would take the file. It resolves to false where there is no git, or no repository. */
const wouldBeTaken = (file: string): Promise<boolean> =>
  new Promise((resolve) => {
    const path = absolute(file);
    const words = ['-C', dirname(path), 'check-ignore', '--quiet', path];
    execFile('git', words, (error) => resolve(error?.code === NOT_IGNORED));
  });

const KEEPS_PASSPHRASE =
  'The key was sealed already, so it keeps its present passphrase. To change that: npm run node passphrase';

const TAKEN_BY_GIT =
  '"git add" would take this file: move it out of the repository, or add its name to .gitignore.';

export const backup = subcommand({
  usage: 'FILE',
  summary: 'copies the data directory and key into a file',
  restMin: 1,
  restMax: 1,
  words: {
    sealed: { summary: 'encrypts the key in the backup with a passphrase' },
  },
  async run(home, args) {
    const { backup: copy } = await import('#reference/daemon/backup/backup.ts');
    const made = await copy(home, args.rest[0]!, args.values.has('sealed'));
    if (!made) return EXIT.interrupted;
    const isTaken = await wouldBeTaken(made.file);
    return show(accepted(made), args, (told) => {
      const { key: _key, replaced: _replaced, wasSealed, ...facts } = told;
      return [
        ...pairs(facts),
        ...replacedLinesOf(told),
        ...aboutKey(told, home),
        ...(wasSealed && args.values.has('sealed') ? [KEEPS_PASSPHRASE] : []),
        ...(isTaken ? [TAKEN_BY_GIT] : []),
      ];
    });
  },
});

export const restore = subcommand({
  usage: 'FILE',
  summary: 'makes a new data directory from a backup',
  restMin: 1,
  restMax: 1,
  async run(home, args) {
    const { restore: unpack, waitLines } = await import('#reference/daemon/backup/restore.ts');
    const restored = await unpack(home, args.rest[0]!);
    const waiting = await waitLines(home);
    return show(accepted(restored), args, (made) => [
      ...pairs(made),
      'Only one copy of a data directory may run: stop the old node, and never start it again.',
      `next: npm run node start data ${quoted(made.directory)}`,
      ...waiting,
    ]);
  },
});

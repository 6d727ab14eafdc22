/** Keeps the old file under another name, as the reference does. */
import type { Disk } from '#given/lab-10-snapshot';
import { seal, unseal } from '../../bytes.ts';

const NAMES = ['current', 'previous'] as const;

function open(disk: Disk, name: string): string | undefined {
  const bytes = disk.read(name);
  return bytes === undefined ? undefined : unseal(bytes);
}

export function save(disk: Disk, text: string): void {
  disk.write('temporary', seal(text));
  disk.sync('temporary');
  if (open(disk, 'current') !== undefined) disk.rename('current', 'previous');
  disk.rename('temporary', 'current');
  disk.syncFolder();
}

export function load(disk: Disk): string | undefined {
  for (const name of NAMES) {
    const text = open(disk, name);
    if (text !== undefined) return text;
  }
  return undefined;
}

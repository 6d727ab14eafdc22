/** Tells a file that a student has not touched from work. */
import type { Lab } from '#labs/catalog.ts';
import { hashOf, isReleasedStub } from '../../context/released-stubs.ts';
import { stubText } from './sources.ts';

/** Whether the text with this hash is the stub of this file, or a stub of an earlier release. */
export const isStub = (lab: Lab, file: string, hash: string): boolean =>
  hash === hashOf(stubText(lab, file)) || isReleasedStub(hash);

/** The matrix of lab 11. Each lab has its own file, so that shards can share the work. */
import { describeMatrix } from '../matrix.ts';

describeMatrix('11');

/** The matrix of lab 16. Each lab has its own file, so that shards can share the work. */
import { describeMatrix } from '../matrix.ts';

describeMatrix('16');

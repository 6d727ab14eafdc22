/**
 * Validates the topic names that a program passes to the library, so that a bad name is refused at once and not when
 * the first record is signed.
 */
import { isShareable, TOPIC_PATTERN } from '#contracts/topics.ts';

/** Throws a RangeError, which describes the valid form, if the name is not a valid topic. */
export const checkTopic = (topic: string): void => {
  if (TOPIC_PATTERN.test(topic) && isShareable(topic)) return;
  throw new RangeError(
    `topic: expected a prefix, a colon and a name, such as notes:garden, got ${topic}. The prefix has up to 16 ` +
      'characters: a lower-case letter, then lower-case letters, digits and hyphens. The name has up to 32: letters, ' +
      'digits, hyphens and underscores.',
  );
};

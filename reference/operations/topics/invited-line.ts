/** The line that tells a person of an invitation to a private topic. */
import { quoted } from '#reference/terminal/text.ts';

/** Names the opener and the topic, with the command that accepts only this invitation. */
export const invitedLine = ({
  topic,
  opener,
}: {
  readonly topic: string;
  readonly opener: string;
}): string => `${opener} opened ${topic} for you: npm run node open ${topic} by ${quoted(opener)}`;

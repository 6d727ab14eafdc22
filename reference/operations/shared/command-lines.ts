/** The subcommands that a node recommends in its refusals and warnings, as an operator types them. */
import type { CommandLines } from '#reference/node/command-lines.ts';

export const commandLines: CommandLines = {
  claimHome: 'npm run node claim data DIR',
  claimAnyway: 'npm run node claim anyway data DIR',
  dialPeer: 'npm run node dial HOST:PORT',
  showConflicts: 'npm run node ledger conflicts',
  showCouncil: 'npm run node council status',
  showTopics: 'npm run node topics',
  decideFork: 'npm run node council propose checkpoint deciding ID',
  replaceKey: 'npm run node council propose replace OLD by NEW',
  followCurrency: (currency) => `npm run node currencies follow ${currency}`,
  openTopic: (topic, scope) => `npm run node open ${topic} ${scope}`,
  closeTopic: (topic) => `npm run node close ${topic}`,
};

/** Adapts advice for a node that stops in a moment, because the command `dial` needs a running node. */
export const withSyncForDial = (advice: string): string =>
  advice.replace(commandLines.dialPeer, 'npm run node sync peers HOST:PORT');

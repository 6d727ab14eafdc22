/** The subcommands that a node recommends in its refusals and warnings, as an operator types them. */
import type { CommandLines } from '#reference/node/command-lines.ts';

/** The replacement for `dialPeer` if the node does not run, or stops in a moment. */
export const SYNC_WITH_PEER = 'npm run node sync peers HOST:PORT';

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

/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} suspended`,
  unsuspend: (who: string) => `${who} unsuspended`,
  delete_post: (who: string) => `${who} deleted a post by`,
  resolve: (who: string) => `${who} resolved a report about`,
  reopen: (who: string) => `${who} reopened a report about`,
  save_rule: (who: string) => `${who} saved a rule`,
  delete_rule: (who: string) => `${who} deleted a rule`,
  save_document: (who: string) => `${who} published a document`,
  delete_document: (who: string) => `${who} deleted a document`,
  save_logo: (who: string) => `${who} changed the logo`,
  delete_logo: (who: string) => `${who} removed the logo`,
  save_announcement: (who: string) => `${who} saved an announcement`,
  delete_announcement: (who: string) => `${who} deleted an announcement`,
  save_emoji: (who: string) => `${who} saved an emoji`,
  delete_emoji: (who: string) => `${who} deleted an emoji`,
  change_settings: (who: string) => `${who} changed the settings`
}

/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} suspended`,
  unsuspend: (who: string) => `${who} unsuspended`,
  delete_post: (who: string) => `${who} deleted a post by`,
  resolve: (who: string) => `${who} resolved a report about`,
  reopen: (who: string) => `${who} reopened a report about`,
  change_settings: (who: string) => `${who} changed the settings`
}

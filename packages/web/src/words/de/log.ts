/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} sperrte`,
  unsuspend: (who: string) => `${who} entsperrte`,
  delete_post: (who: string) => `${who} löschte einen Beitrag von`,
  resolve: (who: string) => `${who} erledigte eine Meldung über`,
  reopen: (who: string) => `${who} öffnete wieder eine Meldung über`,
  change_settings: (who: string) => `${who} hat die Einstellungen geändert`
}

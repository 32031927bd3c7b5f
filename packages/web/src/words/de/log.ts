/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} sperrte`,
  unsuspend: (who: string) => `${who} entsperrte`,
  delete_post: (who: string) => `${who} löschte einen Beitrag von`,
  resolve: (who: string) => `${who} erledigte eine Meldung über`,
  reopen: (who: string) => `${who} öffnete wieder eine Meldung über`,
  save_rule: (who: string) => `${who} speicherte eine Regel`,
  delete_rule: (who: string) => `${who} löschte eine Regel`,
  save_document: (who: string) => `${who} veröffentlichte ein Dokument`,
  delete_document: (who: string) => `${who} löschte ein Dokument`,
  save_logo: (who: string) => `${who} änderte das Logo`,
  delete_logo: (who: string) => `${who} entfernte das Logo`,
  save_announcement: (who: string) => `${who} speicherte eine Ankündigung`,
  delete_announcement: (who: string) => `${who} löschte eine Ankündigung`,
  save_emoji: (who: string) => `${who} speicherte ein Emoji`,
  delete_emoji: (who: string) => `${who} löschte ein Emoji`,
  change_settings: (who: string) => `${who} hat die Einstellungen geändert`
}

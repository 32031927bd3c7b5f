/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} suspendió a`,
  unsuspend: (who: string) => `${who} levantó la suspensión de`,
  delete_post: (who: string) => `${who} eliminó una publicación de`,
  resolve: (who: string) => `${who} resolvió una denuncia sobre`,
  reopen: (who: string) => `${who} reabrió una denuncia sobre`,
  save_rule: (who: string) => `${who} guardó una norma`,
  delete_rule: (who: string) => `${who} eliminó una norma`,
  save_document: (who: string) => `${who} publicó un documento`,
  delete_document: (who: string) => `${who} eliminó un documento`,
  save_logo: (who: string) => `${who} cambió el logotipo`,
  delete_logo: (who: string) => `${who} quitó el logotipo`,
  save_announcement: (who: string) => `${who} guardó un anuncio`,
  delete_announcement: (who: string) => `${who} eliminó un anuncio`,
  save_emoji: (who: string) => `${who} guardó un emoji`,
  delete_emoji: (who: string) => `${who} eliminó un emoji`,
  change_settings: (who: string) => `${who} cambió los ajustes`
}

/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} suspendió a`,
  unsuspend: (who: string) => `${who} levantó la suspensión de`,
  delete_post: (who: string) => `${who} eliminó una publicación de`,
  resolve: (who: string) => `${who} resolvió una denuncia sobre`,
  reopen: (who: string) => `${who} reabrió una denuncia sobre`,
  change_settings: (who: string) => `${who} cambió los ajustes`
}

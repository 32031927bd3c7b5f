/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who}がアカウントを凍結:`,
  unsuspend: (who: string) => `${who}がアカウントの凍結を解除:`,
  delete_post: (who: string) => `${who}が投稿を削除:`,
  resolve: (who: string) => `${who}が通報を解決済みに変更:`,
  reopen: (who: string) => `${who}が通報を未解決に変更:`,
  change_settings: (who: string) => `${who}が設定を変更:`
}

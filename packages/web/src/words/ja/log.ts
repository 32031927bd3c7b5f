/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who}がアカウントを凍結:`,
  unsuspend: (who: string) => `${who}がアカウントの凍結を解除:`,
  delete_post: (who: string) => `${who}が投稿を削除:`,
  resolve: (who: string) => `${who}が通報を解決済みに変更:`,
  reopen: (who: string) => `${who}が通報を未解決に変更:`,
  save_rule: (who: string) => `${who}がルールを保存:`,
  delete_rule: (who: string) => `${who}がルールを削除:`,
  save_document: (who: string) => `${who}が文書を公開:`,
  delete_document: (who: string) => `${who}が文書を削除:`,
  save_logo: (who: string) => `${who}がロゴを変更`,
  delete_logo: (who: string) => `${who}がロゴを削除`,
  save_announcement: (who: string) => `${who}がお知らせを保存:`,
  delete_announcement: (who: string) => `${who}がお知らせを削除:`,
  save_emoji: (who: string) => `${who}が絵文字を保存:`,
  delete_emoji: (who: string) => `${who}が絵文字を削除:`,
  change_settings: (who: string) => `${who}が設定を変更:`
}

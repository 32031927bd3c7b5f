/** The entries of the moderation log, by action. The account and the subject follow the text. */
import { isolated } from "../Grammar.ts"

export const log = {
  suspend: (who: string) => `${isolated(who)}: تعليق حساب`,
  unsuspend: (who: string) => `${isolated(who)}: إنهاء تعليق حساب`,
  delete_post: (who: string) => `${isolated(who)}: حذف منشور من`,
  resolve: (who: string) => `${isolated(who)}: معالجة بلاغ عن`,
  reopen: (who: string) => `${isolated(who)}: إعادة فتح بلاغ عن`,
  change_settings: (who: string) => `${isolated(who)}: تغيير الإعدادات`
}

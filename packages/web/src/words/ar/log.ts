/** The entries of the moderation log, by action. The account and the subject follow the text. */
import { isolated } from "../Grammar.ts"

export const log = {
  suspend: (who: string) => `${isolated(who)}: تعليق حساب`,
  unsuspend: (who: string) => `${isolated(who)}: إنهاء تعليق حساب`,
  delete_post: (who: string) => `${isolated(who)}: حذف منشور من`,
  resolve: (who: string) => `${isolated(who)}: معالجة بلاغ عن`,
  reopen: (who: string) => `${isolated(who)}: إعادة فتح بلاغ عن`,
  save_rule: (who: string) => `${isolated(who)}: حفظ قاعدة`,
  delete_rule: (who: string) => `${isolated(who)}: حذف قاعدة`,
  save_document: (who: string) => `${isolated(who)}: نشر مستند`,
  delete_document: (who: string) => `${isolated(who)}: حذف مستند`,
  save_logo: (who: string) => `${isolated(who)}: تغيير الشعار`,
  delete_logo: (who: string) => `${isolated(who)}: إزالة الشعار`,
  save_announcement: (who: string) => `${isolated(who)}: حفظ إعلان`,
  delete_announcement: (who: string) => `${isolated(who)}: حذف إعلان`,
  save_emoji: (who: string) => `${isolated(who)}: حفظ رمز تعبيري`,
  delete_emoji: (who: string) => `${isolated(who)}: حذف رمز تعبيري`,
  change_settings: (who: string) => `${isolated(who)}: تغيير الإعدادات`
}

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
  approve_sign_up: (who: string) => `${who} وافق على`,
  reject_sign_up: (who: string) => `${who} رفض طلب`,
  create_invitation: (who: string) => `${who} أنشأ دعوة`,
  revoke_invitation: (who: string) => `${who} ألغى دعوة من`,
  block_email_domain: (who: string) => `${who} حظر نطاق البريد`,
  unblock_email_domain: (who: string) => `${who} ألغى حظر نطاق البريد`,
  block_email: (who: string) => `${who} حظر عنوان بريد`,
  unblock_email: (who: string) => `${who} ألغى حظر عنوان بريد`,
  block_network: (who: string) => `${who} حظر الشبكة`,
  change_network_block: (who: string) => `${who} عدّل حظر الشبكة`,
  unblock_network: (who: string) => `${who} ألغى حظر الشبكة`,
  change_settings: (who: string) => `${isolated(who)}: تغيير الإعدادات`
}

/** Texts of the page about disk space. */
export const storage = {
  title: "التخزين",
  hint: "المساحة المتاحة ومن يستخدمها وحصة الأعضاء",
  space: "المساحة",
  free: (free: string, total: string): string => `المتاح ${free} من ${total}`,
  reserve: (reserve: string): string => `يتوقف الرفع عندما يتبقى ${reserve}، كي يستمر النشر والحذف.`,
  used: (media: string, database: string): string => `تشغل الملفات المرفوعة ${media}، وقاعدة البيانات ${database}.`,
  unmeasured: (count: string): string => `ملفات ما زال قياسها جاريًا: ${count}`,
  partial: "لم يستجب جزء من الخادم، لذا لا تظهر حساباته.",
  quota: "الحصة",
  quotaHint: "تسري على ما يُرفع من الآن. لا يُحذف شيء.",
  megabytes: "المساحة لكل حساب بالميغابايت",
  megabytesHint: "0 يعني بلا حد.",
  largest: "أكبر الحسابات",
  largestHint: "حذف حساب يحرر مساحته خلال ساعة، وحذف منشور خلال يوم تقريبًا.",
  account: "الحساب",
  size: "الحجم",
  uploads: (count: string): string => `الملفات: ${count}`
}

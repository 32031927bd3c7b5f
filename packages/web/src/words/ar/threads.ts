/** Texts about replies, threads, emoji and who reacted to a post. */
import type { Words } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

export const threads: Words["threads"] = {
  add: "إضافة منشور آخر",
  remove: (number: number) => `إزالة المنشور ${number}`,
  text: (number: number) => `المنشور ${number} من السلسلة`,
  placeholder: "تابع سلسلتك",
  postAll: "نشر الكل",
  continues: counted("ar", {
    other: "ما نُشر من هذه السلسلة حتى الآن: #. سيُنشر الباقي بعده."
  }),
  held: "أحد منشورات سلسلتك بانتظار الموافقة. تبقى المنشورات التالية في مسوداتك، فانسخها في ردود عليه بعد ظهوره.",
  scheduledGone: "نُشر المنشور المجدول أو حُذف في هذه الأثناء. تعديلاتك ما زالت هنا، ويمكن إرسالها كمنشور جديد.",
  postedEarlier: "تبيّن أن نسختك السابقة قد نُشرت. تعديلاتك ما زالت هنا: انشرها أيضًا أو أزلها.",
  postBy: (name: string) => `منشور ${isolated(name)}`,
  addEmoji: "إضافة رمز تعبيري",
  react: "تفاعل",
  reactions: "التفاعلات",
  noLikes: "لا إعجابات بعد",
  noReposts: "لا إعادات نشر بعد",
  hiddenPeople: "هؤلاء الأشخاص غير ظاهرين لك"
}

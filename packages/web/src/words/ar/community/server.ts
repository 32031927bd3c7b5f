/** Texts about the server's name, description and readers. */
import { isolated } from "../../Grammar.ts"

export const server = {
  title: "الخادم",
  hint: "الاسم والوصف وبريد التواصل ومن يمكنه القراءة",
  name: "اسم الخادم",
  description: "الوصف",
  descriptionHint: "جملة أو جملتان. يراهما الزوار والتطبيقات.",
  contact: "بريد التواصل",
  membersOnly: "للأعضاء فقط",
  membersOnlyHint: "لا يمكن قراءة شيء دون تسجيل الدخول. ما دام التسجيل مفتوحًا، يمكن لأي شخص أن يصبح عضوًا.",
  contactHint: "يمكن للجميع رؤية عنوان البريد هذا.",
  fixed: (variable: string) =>
    `يحدّد متغير البيئة ${isolated(variable)} هذه القيمة. لتغييرها هنا، يلزم حذف المتغير وإعادة تشغيل الخادم.`
}

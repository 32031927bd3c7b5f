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
  membersOnlyHint: "لا يمكن قراءة شيء دون تسجيل الدخول. يتحول التسجيل المفتوح عندئذ إلى «بالموافقة».",
  nowByApproval: "تم الحفظ. يحتاج الأعضاء الجدد الآن إلى موافقة. يمكنك تغيير ذلك في «التسجيل».",
  contactHint: "يمكن للجميع رؤية عنوان البريد هذا.",
  fixed: (variable: string) =>
    `يحدّد متغير البيئة ${isolated(variable)} هذه القيمة. لتغييرها هنا، يلزم حذف المتغير وإعادة تشغيل الخادم.`
}

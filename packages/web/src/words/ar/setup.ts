/** Texts about setting up a server, and a new member's first steps. */
import { isolated } from "../Grammar.ts"

export const setup = {
  firstSteps: {
    title: "أهلًا بك",
    later: "أضف اسمك وصورتك",
    skip: "تخطٍّ",
    step: (number: number, count: number) => `الخطوة ${number} من ${count}`,
    next: "التالي",
    done: "تم",
    name: "بأي اسم يناديك الناس؟",
    nameHint: (username: string) => `يظهر اسمك بجانب اسم المستخدم ${isolated(username)}. يمكنك تغييره في الإعدادات.`,
    picture: "إضافة صورة",
    pictureHint: "تساعد الصورة الناس على التعرّف عليك. أي صورة تفي بالغرض.",
    people: "متابعة بعض الأشخاص",
    peopleHint: "تظهر منشوراتهم في خطك الزمني.",
    alone: "لا أحد غيرك هنا بعد",
    aloneHint: "يمكنك دعوة أصدقائك وكتابة أول منشور.",
    invite: "ادعُ أشخاصًا"
  },
  server: {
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
  },
  membersOnly: "هذا الخادم للأعضاء فقط",
  administration: "الإدارة",
  notForRole: "دورك لا يسمح بعرض هذه الصفحة",
  roles: { owner: "المالك", admin: "مدير", moderator: "مشرف" }
}

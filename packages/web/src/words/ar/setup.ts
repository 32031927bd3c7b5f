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
  membersOnly: "هذا الخادم للأعضاء فقط",
  administration: "الإدارة",
  notForRole: "دورك لا يسمح بعرض هذه الصفحة",
  roles: { owner: "المالك", admin: "مدير", moderator: "مشرف" }
}

/** Texts of a new member's first steps. */
import { isolated } from "../../Grammar.ts"

export const firstSteps = {
  title: "أهلًا بك",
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
  aloneHint: "يمكنك دعوة أصدقائك وكتابة أول منشور."
}

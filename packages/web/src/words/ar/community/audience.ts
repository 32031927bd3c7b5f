/** Texts about comments, and about giving published posts fewer readers. */
import { isolated } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) => `يرى هذا كل من يرى منشور ${isolated(name)}: المتابعون والمذكورون في ذلك المنشور.`,
  asComments: "إرسال ردودي المخصّصة للمتابعين من التطبيقات الأخرى كتعليقات",
  asCommentsHint: "تحت منشور للمتابعين فقط، يرى ردَّك قرّاءُ ذلك المنشور بدلًا من متابعيك، مهما قال التطبيق.",
  narrow: "تقييد من يرى المنشور",
  narrowHint: "يحتفظ المنشور بإعجاباته وردوده وتاريخه. تبقى للردود خصوصيتها، وقد يكون أحدهم حفظ نسخة منه.",
  noUndo: "لا يمكن التراجع عن هذا.",
  limit: "تقييد"
}

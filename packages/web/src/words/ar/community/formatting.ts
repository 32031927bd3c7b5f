/** Texts about formatting, and the length of posts. */
import type { AreaTexts } from "../../en.ts"

export const formatting: AreaTexts["formatting"] = {
  title: "التنسيق",
  preview: "معاينة",
  plain: "نص عادي",
  tooMuch: "في هذا النص أسطر أو علامات أكثر مما يمكن تنسيقه. اختصره أو أرسله نصًا عاديًا.",
  marks: {
    bold: "غامق",
    italics: "مائل",
    strike: "يتوسطه خط",
    code: "شيفرة",
    link: "رابط",
    quotation: "اقتباس",
    bullets: "قائمة نقطية",
    numbers: "قائمة مرقّمة"
  },
  owner: {
    title: "الكتابة",
    formatting: "السماح بالتنسيق",
    formattingHint:
      "الغامق والمائل والشيفرة والاقتباسات والقوائم والروابط المسمّاة. تبقى المنشورات المنسّقة سابقًا كما هي.",
    length: "طول المنشورات",
    lengthHint: "بعدد الأحرف، من 100 إلى 10,000. تبقى المنشورات الأطول الموجودة سابقًا.",
    setLength: "تعيين الطول"
  }
}

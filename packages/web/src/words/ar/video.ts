/** Texts about choosing pictures, video and audio to upload. */
import { isolated } from "../Grammar.ts"

export const video = {
  choose: "اختر صورة",
  chooseMany: "اختر صورًا",
  drop: "أو أفلت أو الصق هنا",
  notAPicture: (file: string) => `⁨${file}⁩ ليس صورة PNG أو JPEG أو GIF أو WebP أو AVIF.`,
  add: "إضافة صور أو فيديو أو صوت",
  files: {
    add: "إرفاق ملفات",
    remove: (name: string): string => `إزالة ${name}`,
    moveEarlier: (name: string): string => `تقديم ${name}`,
    moveLater: (name: string): string => `تأخير ${name}`,
    tooMany: (count: number): string => `الحد الأقصى للصور والملفات في المنشور: ${count}.`,
    sensitive: "إخفاء المرفقات إلى حين النقر عليها"
  },
  converting: "جارٍ التحويل…",
  onlyOne: "يجب أن يكون الفيديو أو المقطع الصوتي المرفق الوحيد في المنشور.",
  kinds: {
    pictures: "الصور",
    video: "الفيديو",
    audio: "الصوت",
    pdf: "مستندات PDF",
    office: "المستندات المكتبية",
    text: "النصوص العادية",
    zip: "أرشيفات ZIP"
  },
  wrongType: (name: string, accepted: string): string =>
    `لا يقبل هذا الخادم صيغة الملف ${isolated(name)}. الصيغ المقبولة: ${accepted}.`
}

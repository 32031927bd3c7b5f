/** Texts about choosing pictures, video and audio to upload. */
import { isolated } from "../Grammar.ts"

export const video = {
  choose: "اختر صورة",
  chooseMany: "اختر صورًا",
  drop: "أو أفلت أو الصق هنا",
  notAPicture: (file: string) => `⁨${file}⁩ ليس صورة PNG أو JPEG أو GIF أو WebP أو AVIF.`,
  add: "إضافة صور أو فيديو أو صوت",
  converting: "جارٍ التحويل…",
  onlyOne: "يجب أن يكون الفيديو أو المقطع الصوتي المرفق الوحيد في المنشور.",
  wrongType: (name: string, accepted: string): string =>
    `لا يقبل هذا الخادم صيغة الملف ${isolated(name)}. الصيغ المقبولة: ${accepted}.`
}

/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "اختر صورة",
  chooseMany: "اختر صورًا",
  drop: "أو أفلت أو الصق هنا",
  wrongType: (file: string) => `⁨${file}⁩ ليس صورة PNG أو JPEG أو GIF أو WebP أو AVIF.`
}

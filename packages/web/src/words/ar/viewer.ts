/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "تكبير",
  zoomOut: "تصغير",
  tall: "صورة طويلة",
  wide: "صورة عريضة",
  video: "فيديو",
  audio: "مقطع صوتي",
  sensitiveClip: "تسجيل حساس",
  file: "ملف",
  download: "تنزيل",
  sensitiveFile: "ملف حساس",
  position: (at: number, count: number): string => `${at} من ${count}`
}

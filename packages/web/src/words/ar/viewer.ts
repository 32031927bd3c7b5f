/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "تكبير",
  zoomOut: "تصغير",
  tall: "صورة طويلة",
  wide: "صورة عريضة",
  position: (at: number, count: number): string => `${at} من ${count}`
}

/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "拡大",
  zoomOut: "縮小",
  tall: "縦長の画像",
  wide: "横長の画像",
  position: (at: number, count: number): string => `${at} / ${count}`
}

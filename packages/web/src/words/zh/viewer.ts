/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "放大",
  zoomOut: "缩小",
  tall: "长图",
  wide: "宽图",
  position: (at: number, count: number): string => `${at} / ${count}`
}

/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "拡大",
  zoomOut: "縮小",
  tall: "縦長の画像",
  wide: "横長の画像",
  video: "動画",
  audio: "音声",
  sensitiveClip: "閲覧注意の動画・音声",
  file: "ファイル",
  download: "ダウンロード",
  sensitiveFile: "閲覧注意のファイル",
  position: (at: number, count: number): string => `${at} / ${count}`
}

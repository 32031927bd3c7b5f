/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "放大",
  zoomOut: "缩小",
  tall: "长图",
  wide: "宽图",
  video: "视频",
  audio: "音频",
  sensitiveClip: "敏感的视频或音频",
  file: "文件",
  download: "下载",
  sensitiveFile: "敏感文件",
  position: (at: number, count: number): string => `${at} / ${count}`
}

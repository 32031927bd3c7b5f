/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  tall: "Long picture",
  wide: "Wide picture",
  video: "Video",
  audio: "Audio",
  sensitiveClip: "Sensitive recording",
  file: "File",
  download: "Download",
  sensitiveFile: "Sensitive file",
  position: (at: number, count: number): string => `${at} of ${count}`
}

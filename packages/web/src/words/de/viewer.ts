/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "Vergrößern",
  zoomOut: "Verkleinern",
  tall: "Langes Bild",
  wide: "Breites Bild",
  video: "Video",
  audio: "Audio",
  sensitiveClip: "Sensible Aufnahme",
  file: "Datei",
  download: "Herunterladen",
  sensitiveFile: "Sensible Datei",
  position: (at: number, count: number): string => `${at} von ${count}`
}

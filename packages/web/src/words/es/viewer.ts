/** Texts about pictures and their viewer. */
export const viewer = {
  zoomIn: "Ampliar",
  zoomOut: "Reducir",
  tall: "Imagen larga",
  wide: "Imagen ancha",
  video: "Vídeo",
  audio: "Audio",
  sensitiveClip: "Grabación sensible",
  file: "Archivo",
  download: "Descargar",
  sensitiveFile: "Archivo sensible",
  position: (at: number, count: number): string => `${at} de ${count}`
}

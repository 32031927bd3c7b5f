/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "Elegir una imagen",
  chooseMany: "Elegir imágenes",
  drop: "o arrastra o pega aquí",
  notAPicture: (file: string) => `${file} no es una imagen PNG, JPEG, GIF, WebP ni AVIF.`,
  add: "Añadir imágenes, vídeo o audio",
  files: {
    add: "Adjuntar archivos",
    remove: (name: string): string => `Quitar ${name}`,
    moveEarlier: (name: string): string => `Mover ${name} antes`,
    moveLater: (name: string): string => `Mover ${name} después`,
    tooMany: (count: number): string => `Una publicación puede tener hasta ${count} imágenes y archivos.`,
    sensitive: "Cubrir los adjuntos hasta que alguien quiera verlos"
  },
  converting: "Convirtiendo…",
  onlyOne: "Un vídeo o un audio debe ser el único adjunto de la publicación.",
  kinds: {
    pictures: "imágenes",
    video: "vídeo",
    audio: "audio",
    pdf: "PDF",
    office: "documentos de oficina",
    text: "texto sin formato",
    zip: "ZIP"
  },
  wrongType: (name: string, accepted: string): string =>
    `Este servidor no acepta el formato de ${name}. Acepta ${accepted}.`
}

/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "Bild auswählen",
  chooseMany: "Bilder auswählen",
  drop: "oder hier ablegen oder einfügen",
  notAPicture: (file: string) => `${file} ist kein PNG-, JPEG-, GIF-, WebP- oder AVIF-Bild.`,
  add: "Bilder, Video oder Audio hinzufügen",
  converting: "Wird umgewandelt …",
  onlyOne: "Ein Video oder eine Audiodatei muss der einzige Anhang des Beitrags sein.",
  wrongType: (name: string, accepted: string): string =>
    `Dieser Server nimmt das Format von ${name} nicht an. Er nimmt ${accepted} an.`
}

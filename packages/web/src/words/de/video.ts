/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "Bild auswählen",
  chooseMany: "Bilder auswählen",
  drop: "oder hier ablegen oder einfügen",
  notAPicture: (file: string) => `${file} ist kein PNG-, JPEG-, GIF-, WebP- oder AVIF-Bild.`,
  add: "Bilder, Video oder Audio hinzufügen",
  files: {
    add: "Dateien anhängen",
    remove: (name: string): string => `${name} entfernen`,
    moveEarlier: (name: string): string => `${name} nach vorn verschieben`,
    moveLater: (name: string): string => `${name} nach hinten verschieben`,
    tooMany: (count: number): string => `Ein Beitrag kann bis zu ${count} Bilder und Dateien haben.`,
    sensitive: "Anhänge verdecken, bis jemand sie sehen will"
  },
  converting: "Wird umgewandelt …",
  onlyOne: "Ein Video oder eine Audiodatei muss der einzige Anhang des Beitrags sein.",
  kinds: {
    pictures: "Bilder",
    video: "Videos",
    audio: "Audio",
    pdf: "PDF",
    office: "Office-Dokumente",
    text: "reinen Text",
    zip: "ZIP"
  },
  wrongType: (name: string, accepted: string): string =>
    `Dieser Server nimmt das Format von ${name} nicht an. Er nimmt ${accepted} an.`
}

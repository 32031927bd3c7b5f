/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "Bild auswählen",
  chooseMany: "Bilder auswählen",
  drop: "oder hier ablegen oder einfügen",
  wrongType: (file: string) => `${file} ist kein PNG-, JPEG-, GIF-, WebP- oder AVIF-Bild.`
}

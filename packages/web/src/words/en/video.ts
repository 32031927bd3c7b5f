/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "Choose a picture",
  chooseMany: "Choose pictures",
  drop: "or drop or paste here",
  notAPicture: (file: string) => `${file} is not a PNG, JPEG, GIF, WebP or AVIF picture.`,
  add: "Add pictures, video or audio",
  files: {
    add: "Attach files",
    remove: (name: string): string => `Remove ${name}`,
    moveEarlier: (name: string): string => `Move ${name} earlier`,
    moveLater: (name: string): string => `Move ${name} later`,
    tooMany: (count: number): string => `A post can have up to ${count} pictures and files.`,
    sensitive: "Mark attachments as sensitive"
  },
  converting: "Converting…",
  onlyOne: "A video or an audio file must be the only attachment of its post.",
  kinds: {
    pictures: "pictures",
    video: "video",
    audio: "audio",
    pdf: "PDF",
    office: "office documents",
    text: "plain text",
    zip: "ZIP"
  },
  wrongType: (name: string, accepted: string): string =>
    `This server doesn’t accept the format of ${name}. It accepts ${accepted}.`
}

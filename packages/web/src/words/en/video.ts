/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "Choose a picture",
  chooseMany: "Choose pictures",
  drop: "or drop or paste here",
  notAPicture: (file: string) => `${file} is not a PNG, JPEG, GIF, WebP or AVIF picture.`,
  add: "Add pictures, video or audio",
  converting: "Converting…",
  onlyOne: "A video or an audio file must be the only attachment of its post.",
  wrongType: (name: string, accepted: string): string =>
    `This server doesn’t accept the format of ${name}. It accepts ${accepted}.`
}

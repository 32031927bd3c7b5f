/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "Choose a picture",
  chooseMany: "Choose pictures",
  drop: "or drop or paste here",
  wrongType: (file: string) => `${file} is not a PNG, JPEG, GIF, WebP or AVIF picture.`
}

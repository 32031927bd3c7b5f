/** Texts about choosing pictures by button, drop or paste. */
export const pictures = {
  choose: "画像を選ぶ",
  chooseMany: "画像を選ぶ",
  drop: "またはここにドロップ・貼り付け",
  wrongType: (file: string) => `${file}はPNG、JPEG、GIF、WebP、AVIFの画像ではありません。`
}

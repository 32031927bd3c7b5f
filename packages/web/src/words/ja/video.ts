/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "画像を選ぶ",
  chooseMany: "画像を選ぶ",
  drop: "またはここにドロップ・貼り付け",
  notAPicture: (file: string) => `${file}はPNG、JPEG、GIF、WebP、AVIFの画像ではありません。`,
  add: "画像・動画・音声を追加",
  converting: "変換中…",
  onlyOne: "動画や音声は、ほかのファイルと一緒に添付できません。",
  wrongType: (name: string, accepted: string): string =>
    `このサーバーは${name}の形式に対応していません。使える形式：${accepted}`
}

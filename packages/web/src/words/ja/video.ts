/** Texts about choosing pictures, video and audio to upload. */
export const video = {
  choose: "画像を選ぶ",
  chooseMany: "画像を選ぶ",
  drop: "またはここにドロップ・貼り付け",
  notAPicture: (file: string) => `${file}はPNG、JPEG、GIF、WebP、AVIFの画像ではありません。`,
  add: "画像・動画・音声を追加",
  files: {
    add: "ファイルを添付",
    remove: (name: string): string => `${name}を削除`,
    moveEarlier: (name: string): string => `${name}を前へ移動`,
    moveLater: (name: string): string => `${name}を後ろへ移動`,
    tooMany: (count: number): string => `画像とファイルは合わせて${count}件まで添付できます。`,
    sensitive: "タップするまで添付を隠す"
  },
  converting: "変換中…",
  onlyOne: "動画や音声は、ほかのファイルと一緒に添付できません。",
  kinds: {
    pictures: "画像",
    video: "動画",
    audio: "音声",
    pdf: "PDF",
    office: "オフィス文書",
    text: "プレーンテキスト",
    zip: "ZIP"
  },
  wrongType: (name: string, accepted: string): string =>
    `このサーバーは${name}の形式に対応していません。使える形式：${accepted}`
}

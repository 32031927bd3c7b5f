/** Texts of the page about disk space. */
export const storage = {
  title: "ストレージ",
  hint: "空き容量、使用状況、メンバーごとの上限",
  space: "容量",
  free: (free: string, total: string): string => `${total} 中 ${free} が空き`,
  reserve: (reserve: string): string => `投稿と削除を続けられるよう、残り ${reserve} でアップロードを停止します。`,
  used: (media: string, database: string): string =>
    `アップロードが ${media}、データベースが ${database} を使用しています。`,
  unmeasured: (count: string): string => `計測中のアップロード: ${count}`,
  partial: "サーバーの一部が応答しなかったため、そのアカウントは表示されていません。",
  quota: "容量の上限",
  quotaHint: "新しいアップロードに適用されます。何も削除されません。",
  megabytes: "アカウントごとの容量（MB）",
  megabytesHint: "0 は無制限です。",
  largest: "使用量の多いアカウント",
  largestHint: "アカウントを削除すると 1 時間以内に、投稿を削除すると約 1 日後に容量が空きます。",
  account: "アカウント",
  size: "サイズ",
  uploads: (count: string): string => `アップロード: ${count}`
}

/** Texts of the owner's choice of files. */
export const files = {
  title: "ファイル",
  hint: "メンバーは投稿やメッセージにファイルを4件まで添付できます。ウイルススキャンは行われません。",
  kinds: "許可する種類",
  pdf: "PDF文書",
  office: "オフィス文書（Word、Excel、PowerPoint、OpenDocument、RTF）",
  text: "テキスト（TXT、CSV、Markdownなど）",
  zip: "ZIPアーカイブ（内容は問いません）",
  megabytes: "サイズの上限（MB）",
  megabytesHint: (max: number): string => `${max} までです。この上限は環境変数 MEDIA_MAX_BYTES で決まります。`
}

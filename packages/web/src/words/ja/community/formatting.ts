/** Texts about formatting, and the length of posts. */
import type { AreaTexts } from "../../en.ts"

export const formatting: AreaTexts["formatting"] = {
  title: "書式",
  preview: "プレビュー",
  plain: "書式なし",
  tooMuch: "行や記号が多すぎるため、書式を適用できません。短くするか、書式なしで送信してください。",
  marks: {
    bold: "太字",
    italics: "斜体",
    strike: "取り消し線",
    code: "コード",
    link: "リンク",
    quotation: "引用",
    bullets: "箇条書き",
    numbers: "番号付きリスト"
  },
  owner: {
    title: "投稿の作成",
    formatting: "書式を許可する",
    formattingHint:
      "太字、斜体、コード、引用、リスト、名前付きリンクが使えます。書式付きの既存の投稿はそのまま残ります。",
    length: "投稿の長さ",
    lengthHint: "文字数で、100 から 10,000 までです。これより長い既存の投稿はそのまま残ります。",
    setLength: "長さを設定"
  }
}

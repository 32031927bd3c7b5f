/** Texts about formatting, and the length of posts. */
import type { AreaTexts } from "../../en.ts"

export const formatting: AreaTexts["formatting"] = {
  title: "格式",
  preview: "预览",
  plain: "纯文本",
  tooMuch: "这段文字的行数或标记太多，无法应用格式。请缩短，或以纯文本发送。",
  marks: {
    bold: "粗体",
    italics: "斜体",
    strike: "删除线",
    code: "代码",
    link: "链接",
    quotation: "引文",
    bullets: "项目符号列表",
    numbers: "编号列表"
  },
  owner: {
    title: "撰写",
    formatting: "允许使用格式",
    formattingHint: "粗体、斜体、代码、引文、列表和带名称的链接。已有格式的帖子保持不变。",
    length: "帖子长度",
    lengthHint: "按字符计，100 到 10,000 个。已有的更长帖子会保留。",
    setLength: "设置长度"
  }
}

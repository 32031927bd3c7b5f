/** Texts of the owner's choice of files. */
export const files = {
  title: "文件",
  hint: "成员可以在帖子或私信中添加最多四个文件。文件不会经过病毒扫描。",
  kinds: "允许的类型",
  pdf: "PDF 文档",
  office: "办公文档（Word、Excel、PowerPoint、OpenDocument、RTF）",
  text: "文本（如 TXT、CSV 和 Markdown）",
  zip: "ZIP 压缩包（不限内容）",
  megabytes: "大小上限（MB）",
  megabytesHint: (max: number): string => `最多 ${max}。此上限由环境变量 MEDIA_MAX_BYTES 决定。`
}

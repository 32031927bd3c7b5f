/** Texts about formatting, and the length of posts. */
export const formatting = {
  title: "Formatting",
  preview: "Preview",
  plain: "Plain text",
  tooMuch: "This text has too many lines or marks to be formatted. Shorten it, or send it as plain text.",
  marks: {
    bold: "Bold",
    italics: "Italics",
    strike: "Strike-through",
    code: "Code",
    link: "Link",
    quotation: "Quotation",
    bullets: "Bulleted list",
    numbers: "Numbered list"
  },
  owner: {
    title: "Writing",
    formatting: "Allow formatting",
    formattingHint: "Bold, italics, code, quotations, lists and named links. Posts that are formatted already stay so.",
    length: "Length of posts",
    lengthHint: "In characters, from 100 to 10,000. Longer posts that exist already stay.",
    setLength: "Set the length"
  }
}

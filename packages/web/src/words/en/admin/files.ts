/** Texts of the owner's choice of files. */
export const files = {
  title: "Files",
  hint: "Members can attach up to four files to a post or a message. Files are not scanned for viruses.",
  kinds: "Allowed kinds",
  pdf: "PDF documents",
  office: "Office documents (Word, Excel, PowerPoint, OpenDocument, RTF)",
  text: "Text (such as TXT, CSV and Markdown)",
  zip: "ZIP archives, whatever they contain",
  megabytes: "Size limit in MB",
  megabytesHint: (max: number): string => `Up to ${max}. The environment variable MEDIA_MAX_BYTES sets this maximum.`
}

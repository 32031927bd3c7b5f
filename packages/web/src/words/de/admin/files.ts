/** Texts of the owner's choice of files. */
export const files = {
  title: "Dateien",
  hint:
    "Mitglieder können bis zu vier Dateien an einen Beitrag oder eine Nachricht anhängen. Dateien werden nicht auf Viren geprüft.",
  kinds: "Erlaubte Arten",
  pdf: "PDF-Dokumente",
  office: "Office-Dokumente (Word, Excel, PowerPoint, OpenDocument, RTF)",
  text: "Text (etwa TXT, CSV und Markdown)",
  zip: "ZIP-Archive, gleich welchen Inhalts",
  megabytes: "Maximale Größe in MB",
  megabytesHint: (max: number): string => `Bis zu ${max}. Die Umgebungsvariable MEDIA_MAX_BYTES legt diese Grenze fest.`
}

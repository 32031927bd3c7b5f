/** Texts of the owner's choice of files. */
export const files = {
  title: "Archivos",
  hint:
    "Los miembros pueden adjuntar hasta cuatro archivos a una publicación o a un mensaje. Los archivos no se analizan en busca de virus.",
  kinds: "Tipos permitidos",
  pdf: "Documentos PDF",
  office: "Documentos de oficina (Word, Excel, PowerPoint, OpenDocument, RTF)",
  text: "Texto (como TXT, CSV y Markdown)",
  zip: "Archivos ZIP, sea cual sea su contenido",
  megabytes: "Tamaño máximo en MB",
  megabytesHint: (max: number): string => `Hasta ${max}. La variable de entorno MEDIA_MAX_BYTES fija este máximo.`
}

/** Texts about formatting, and the length of posts. */
import type { AreaTexts } from "../../en.ts"

export const formatting: AreaTexts["formatting"] = {
  title: "Formato",
  preview: "Vista previa",
  plain: "Texto sin formato",
  tooMuch: "Este texto tiene demasiadas líneas o marcas para darle formato. Acórtalo o envíalo sin formato.",
  marks: {
    bold: "Negrita",
    italics: "Cursiva",
    strike: "Tachado",
    code: "Código",
    link: "Enlace",
    quotation: "Cita",
    bullets: "Lista con viñetas",
    numbers: "Lista numerada"
  },
  owner: {
    title: "Escritura",
    formatting: "Permitir el formato",
    formattingHint:
      "Negrita, cursiva, código, citas, listas y enlaces con nombre. Las publicaciones que ya tienen formato lo conservan.",
    length: "Longitud de las publicaciones",
    lengthHint: "En caracteres, de 100 a 10 000. Las publicaciones más largas que ya existen se conservan.",
    setLength: "Fijar la longitud"
  }
}

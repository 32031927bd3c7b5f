/** Texts that explain how to search. */
export const searchTips = {
  title: "Consejos de búsqueda",
  phrase: "Frase exacta",
  without: "Sin una palabra",
  from: "De una persona",
  has: "Con imágenes o enlaces",
  reply: "Solo respuestas",
  language: "En un idioma",
  day: "En un día",
  date: "Por fecha",
  phraseExample: '"primer tren"',
  withoutExample: "aves -cuervos",
  unreadDay: (day: string) => `«${day}» no es una fecha clara`,
  dayForm: "Escribe el año, el mes y el día:"
}

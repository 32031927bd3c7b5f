/** Texts that explain how to search. */
export const searchTips = {
  title: "Tipps zur Suche",
  phrase: "Genauer Wortlaut",
  without: "Ohne ein Wort",
  from: "Von einer Person",
  has: "Mit Bildern oder Links",
  reply: "Nur Antworten",
  language: "In einer Sprache",
  day: "An einem Tag",
  date: "Nach Datum",
  phraseExample: '"früher Zug"',
  withoutExample: "Vögel -Krähen",
  unreadDay: (day: string) => `„${day}“ ist kein eindeutiges Datum`,
  dayForm: "Schreib Jahr, Monat und Tag:"
}

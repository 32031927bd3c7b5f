/** Texts that explain how to search. */
export const searchTips = {
  title: "Search tips",
  phrase: "Exact phrase",
  without: "Exclude a word",
  from: "From one person",
  has: "With pictures or links",
  reply: "Only replies",
  language: "In one language",
  day: "On one day",
  date: "By date",
  phraseExample: '"early train"',
  withoutExample: "birds -crows",
  unreadDay: (day: string) => `“${day}” isn’t a clear date`,
  dayForm: "Write the year, month and day:"
}

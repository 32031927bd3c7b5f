/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "Emoji",
  search: "Emoji suchen",
  nothing: "Kein Emoji gefunden",
  recent: "Zuletzt verwendet",
  groupsTitle: "Kategorien",
  tone: "Hautfarbe",
  tones: {
    none: "Standard",
    light: "Hell",
    mediumLight: "Mittelhell",
    medium: "Mittel",
    mediumDark: "Mitteldunkel",
    dark: "Dunkel"
  },
  groups: {
    smileys: "Smileys",
    people: "Menschen",
    nature: "Tiere und Natur",
    food: "Essen und Trinken",
    places: "Reisen und Orte",
    activities: "Aktivitäten",
    objects: "Gegenstände",
    symbols: "Symbole",
    flags: "Flaggen"
  }
}

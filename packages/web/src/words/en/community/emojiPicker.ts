/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "Emoji",
  search: "Search emoji",
  nothing: "No emoji found",
  recent: "Recently used",
  groupsTitle: "Categories",
  tone: "Skin tone",
  tones: {
    none: "Default",
    light: "Light",
    mediumLight: "Medium-light",
    medium: "Medium",
    mediumDark: "Medium-dark",
    dark: "Dark"
  },
  groups: {
    smileys: "Smileys",
    people: "People",
    nature: "Animals and nature",
    food: "Food and drink",
    places: "Travel and places",
    activities: "Activities",
    objects: "Objects",
    symbols: "Symbols",
    flags: "Flags"
  }
}

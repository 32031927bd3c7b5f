/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "絵文字",
  search: "絵文字を検索",
  nothing: "絵文字が見つかりません",
  recent: "最近使った絵文字",
  groupsTitle: "カテゴリー",
  tone: "肌の色",
  tones: {
    none: "標準",
    light: "薄い",
    mediumLight: "やや薄い",
    medium: "中間",
    mediumDark: "やや濃い",
    dark: "濃い"
  },
  groups: {
    smileys: "顔",
    people: "人",
    nature: "動物と自然",
    food: "食べ物と飲み物",
    places: "旅行と場所",
    activities: "アクティビティ",
    objects: "もの",
    symbols: "記号",
    flags: "旗"
  }
}

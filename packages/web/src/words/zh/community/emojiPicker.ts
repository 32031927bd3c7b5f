/** Texts of the picker of emoji. */
export const emojiPicker = {
  title: "表情",
  search: "搜索表情",
  nothing: "没有找到表情",
  recent: "最近使用",
  groupsTitle: "分类",
  tone: "肤色",
  tones: {
    none: "默认",
    light: "较浅",
    mediumLight: "中等偏浅",
    medium: "中等",
    mediumDark: "中等偏深",
    dark: "较深"
  },
  groups: {
    smileys: "笑脸",
    people: "人物",
    nature: "动物与自然",
    food: "食物与饮料",
    places: "旅行与地点",
    activities: "活动",
    objects: "物品",
    symbols: "符号",
    flags: "旗帜"
  }
}

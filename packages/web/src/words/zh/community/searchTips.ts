/** Texts that explain how to search. */
export const searchTips = {
  title: "搜索技巧",
  phrase: "完整词句",
  without: "排除某个词",
  from: "来自某个人",
  has: "带图片或链接",
  reply: "仅回复",
  language: "指定语言",
  day: "某一天",
  date: "指定日期范围",
  phraseExample: '"早班火车"',
  withoutExample: "鸟 -乌鸦",
  unreadDay: (day: string) => `无法识别日期“${day}”`,
  dayForm: "请按年、月、日的顺序输入："
}

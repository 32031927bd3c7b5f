/** Texts that explain how to search. */
export const searchTips = {
  title: "検索のヒント",
  phrase: "完全に一致",
  without: "単語を除く",
  from: "投稿者を指定",
  has: "画像やリンクを含む",
  reply: "返信のみ",
  language: "言語を指定",
  day: "特定の日",
  date: "期間を指定",
  phraseExample: '"始発の電車"',
  withoutExample: "鳥 -カラス",
  unreadDay: (day: string) => `「${day}」は日付として読み取れません`,
  dayForm: "年、月、日の順に入力してください："
}

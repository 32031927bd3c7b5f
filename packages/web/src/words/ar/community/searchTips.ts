/** Texts that explain how to search. */
export const searchTips = {
  title: "نصائح للبحث",
  phrase: "عبارة مطابقة",
  without: "بدون كلمة",
  from: "من شخص محدد",
  has: "مع صور أو روابط",
  reply: "الردود فقط",
  language: "بلغة محددة",
  day: "في يوم محدد",
  date: "حسب التاريخ",
  phraseExample: '"قطار الصباح"',
  withoutExample: "طيور -غربان",
  unreadDay: (day: string) => `«${day}» ليس تاريخًا واضحًا`,
  dayForm: "اكتب السنة ثم الشهر ثم اليوم:"
}

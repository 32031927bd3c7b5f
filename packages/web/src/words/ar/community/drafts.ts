/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "حذف هذا المنشور؟ لن يُنشر.",
  changeTime: "تغيير الوقت",
  discardQuestion: "حذف هذه المسودة؟",
  draftsEmpty: "لا توجد مسودات",
  draftsEmptyHint: "ما لم يكتمل يبقى هنا، في هذا المتصفح.",
  draftsTitle: "المسودات والمنشورات المجدولة",
  scheduledEmpty: "لا توجد منشورات مجدولة",
  scheduledEmptyHint: "أثناء كتابة منشور، اختر «المزيد» ثم «النشر لاحقًا»."
}

/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "حذف هذا المنشور؟ لن يُنشر.",
  changedElsewhere: "تم تغيير هذا في مكان آخر بعد أن بدأت تعديله. سيحلّ الحفظ محلّ ذلك التغيير.",
  changeTime: "تغيير الوقت",
  discardQuestion: "حذف هذه المسودة؟",
  draftsEmpty: "لا توجد مسودات",
  draftsEmptyHint: "ما لم يكتمل يبقى هنا، في هذا المتصفح.",
  draftsTitle: "المسودات والمنشورات المجدولة",
  heldTitle: "المنشورات المحجوزة",
  review: { pending: "بانتظار الموافقة", approved: "تمت الموافقة", rejected: "مرفوض", failed: "لم يُنشر" },
  reviewHint: {
    pending: "لا يرى هذا المنشور إلا أنت والمشرفون. يُحذف إن لم يُبتّ فيه خلال 30 يومًا.",
    rejected: "لن يُنشر هذا المنشور، ويُحذف بعد 30 يومًا."
  },
  scheduledEmpty: "لا توجد منشورات مجدولة",
  scheduledEmptyHint: "أثناء كتابة منشور، اختر «المزيد» ثم «النشر لاحقًا»."
}

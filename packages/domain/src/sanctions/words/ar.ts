/** The Arabic texts about sanctions that both the server and the web app show. */
export const texts = {
  kinds: {
    none: { title: "تحذير", effect: "يعمل الحساب كالمعتاد." },
    sensitive: { title: "وُسمت الوسائط بأنها حساسة", effect: "تُخفى صور الحساب ومقاطعه خلف تحذير." },
    silence: {
      title: "الحساب مقيَّد",
      effect: "لا يرى منشورات الحساب في الخطوط الزمنية والمحادثات والبحث إلا متابعوه. وتحتاج متابعاته الجديدة إلى موافقة."
    },
    disable: { title: "الحساب مجمَّد", effect: "لا يمكن استخدام الحساب. ويبقى ملفه ومنشوراته ظاهرة." },
    suspend: { title: "الحساب معلَّق", effect: "لا يمكن استخدام الحساب، وملفه ومنشوراته مخفية." }
  },
  appeals: { pending: "الطعن في انتظار القرار", approved: "قُبل الطعن", rejected: "رُفض الطعن" },
  title: "حالة الحساب",
  none: "لا توجد تحذيرات أو عقوبات",
  until: (time: string) => `حتى ${time}`,
  forGood: "بلا تاريخ انتهاء",
  ended: "انتهت",
  lifted: "رُفعت",
  rules: "القواعد المعنية:",
  appealLabel: "لماذا ينبغي رفع هذا الإجراء؟ يمكنك الطعن مرة واحدة.",
  appeal: "إرسال الطعن"
}

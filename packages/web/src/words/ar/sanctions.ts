/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/ar"

export const sanctions = {
  ...shared,
  hint: "التحذيرات والعقوبات والطعون",
  textNotKept:
    "لا يُحتفظ بالنص إلا للمنشورات العامة وغير المدرجة، ولمدة محدودة فقط. إن كان المنشور قد أُبلغ عنه، فراجع البلاغ.",
  loggedReason: "السبب في السجل",
  byBatch: "فُرضت بإجراء جماعي",
  report: "البلاغ",
  sanctions: "العقوبات",
  sanction: "تحذير أو تقييد",
  sanctionOf: (name: string) => `تحذير أو تقييد ⁨${name}⁩`,
  moderate: "الإشراف",
  open: "فتح في الإشراف",
  action: "الإجراء",
  duration: "المدة",
  message: "رسالة إلى الشخص",
  imposed: (name: string) => `تم. سيصل إشعار إلى ⁨${name}⁩.`,
  impose: {
    none: "تحذير",
    sensitive: "وسم الوسائط بأنها حساسة",
    silence: "تقييد",
    disable: "تجميد",
    suspend: "تعليق"
  },
  lift: {
    unsensitive: "إلغاء وسم الوسائط",
    unsilence: "رفع التقييد",
    enable: "إنهاء التجميد",
    unsuspend: "إنهاء التعليق"
  },
  deleteAccount: "حذف الحساب",
  deleteAccountHint: "سيُحذف الحساب وكل منشوراته. لا يمكن التراجع عن ذلك.",
  resolveAll: "إغلاق كل البلاغات المفتوحة عن هذا الحساب",
  appealsTab: "الطعون",
  noAppeals: "لا توجد طعون مفتوحة",
  approve: "قبول الطعن",
  postStaysDeleted: "يبقى المنشور محذوفًا.",
  approveHint: "ستُرفع العقوبة.",
  reject: "رفض الطعن",
  staff: "الأدوار",
  addressStaysBlocked: "لن يمكن التسجيل هنا مجددًا بعنوان بريدك.",
  staffHint: "المشرفون والمديرون والمالكون",
  username: "اسم المستخدم",
  role: "الدور",
  member: "عضو",
  rename: "تغيير الاسم",
  newUsername: "اسم المستخدم الجديد",
  renameHint: "يبقى الاسم القديم محجوزًا ويظل صالحًا لتسجيل الدخول. سيصل إشعار إلى الشخص.",
  redirectOldNames: "الأسماء القديمة تؤدي إلى هذا الحساب",
  setRole: "تعيين الدور",
  rights: {
    moderator: "يعالج البلاغات والطعون، ويحذف المنشورات، ويعاقب الأعضاء.",
    admin: "ويعيّن أيضًا المشرفين ويعاقبهم، ويكتب القواعد، ويحذف الحسابات المعلّقة.",
    owner: "ويغيّر أيضًا إعدادات الخادم ويمنح أي دور. ولا يمكن لمالك أن يعزل مالكًا آخر."
  }
}

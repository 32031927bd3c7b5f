/** Texts for moderators. */
import type { AreaTexts } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

export const moderation: AreaTexts["moderation"] = {
  title: "الإشراف",
  notAllowed: "هذه الصفحة للمشرفين فقط",
  show: { open: "البلاغات", resolved: "المعالَجة", people: "الأشخاص", log: "السجل" },
  noOpen: "لا توجد بلاغات مفتوحة",
  noOpenHint: "تظهر البلاغات هنا عند وصولها.",
  noResolved: "لا توجد بلاغات معالَجة بعد",
  reportAbout: (name) => `بلاغ عن ${isolated(name)}`,
  deletedAccount: "حساب محذوف",
  reportedBy: (name) => `بلاغ من ${isolated(name)}`,
  categories: { spam: "محتوى مزعج", legal: "مخالفة قانونية", other: "غير ذلك", violation: "مخالفة للقواعد" },
  posts: counted("ar", {
    zero: "لا منشورات",
    one: "منشور واحد",
    two: "منشوران",
    few: "# منشورات",
    many: "# منشورًا",
    other: "# منشور"
  }),
  keywords: "قواعد الكلمات المفتاحية",
  keywordsHint: "الإبلاغ عن المنشورات أو حجزها أو منعها",
  reportedPosts: "المنشورات المبلَّغ عنها",
  noPosts: "لا يذكر البلاغ أي منشورات، أو أنها حُذفت.",
  open: "مفتوح",
  resolved: "معالَج",
  resolve: "إنهاء المعالجة",
  reopen: "إعادة الفتح",
  isSuspended: "هذا الحساب معلَّق",
  limited: "قيّده المشرفون",
  suspended: "معلَّق",
  deletePost: "حذف المنشور",
  deletePostHint: "سيُحذف المنشور وإعادات نشره. لا يمكن التراجع عن ذلك. سيُبلَّغ صاحب المنشور، ويمكنه الطعن.",
  reason: "السبب، للسجل",
  openReports: counted("ar", {
    zero: "لا بلاغات مفتوحة",
    one: "بلاغ مفتوح",
    two: "بلاغان مفتوحان",
    few: "# بلاغات مفتوحة",
    many: "# بلاغًا مفتوحًا",
    other: "# بلاغ مفتوح"
  }),
  about: "الحساب",
  email: "البريد الإلكتروني",
  joined: "تاريخ الانضمام",
  suspendedSince: "معلَّق منذ",
  onlySuspended: "المعلَّقة فقط",
  noPeople: "لم يُعثر على أحد",
  person: "عرض الحساب",
  noLog: "لم يحدث شيء بعد",
  app: (name: string) => `التطبيق ${name}`,
  server: "الخادم",
  terminal: "مشغّل الخادم عبر الطرفية"
}

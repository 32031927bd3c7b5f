/** Texts about other people: follows, mutes, blocks, notes and reports. */
import type { Words } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

const others = counted("ar", {
  one: "شخص آخر",
  two: "شخصين آخرين",
  few: "# أشخاص آخرين",
  many: "# شخصًا آخر",
  other: "# شخص آخر"
})

export const relations: Words["relations"] = {
  // الاقتراحات
  suggestions: "اقتراحات للمتابعة",
  moreSuggestions: "المزيد من الأشخاص",
  follows: "يتابع الأشخاص أنفسهم الذين تتابعهم",
  sameTags: "يكتب عن وسومك",
  popular: "رائج هنا",
  featuredHere: "يوصي به هذا الخادم",
  dismiss: (name) => `عدم اقتراح ${isolated(name)}`,
  connectedThrough: (names) => `يربطكما ${new Intl.ListFormat("ar").format(names.map(isolated))}`,

  noFollowers: (name) => `لا متابعين لدى ${isolated(name)} بعد`,
  noFollowing: (name) => `لا متابعات لدى ${isolated(name)} بعد`,
  hidden: (name) => `هذه القائمة مخفية لدى ${isolated(name)}`,
  familiar: (names, count) =>
    `من المتابعين: ${
      new Intl.ListFormat("ar").format([...names.map(isolated), ...(count === 0 ? [] : [others(count)])])
    }`,

  // Follow requests
  requests: "طلبات المتابعة",
  requestsCount: counted("ar", {
    zero: "لا طلبات متابعة",
    one: "طلب متابعة واحد",
    two: "طلبا متابعة",
    few: "# طلبات متابعة",
    many: "# طلب متابعة",
    other: "# طلب متابعة"
  }),
  noRequests: "لا أحد في الانتظار",
  noRequestsHint: "إذا كانت متابعتك تتطلب موافقتك، تظهر الطلبات هنا.",
  accept: "قبول",
  reject: "رفض",
  rejected: "تم الرفض",

  // Menu of a person
  options: (name) => `خيارات ${isolated(name)}`,
  notify: "تلقي إشعارات بالمنشورات",
  notNotify: "إيقاف إشعارات المنشورات",
  hideReposts: "إخفاء إعادات النشر",
  showReposts: "إظهار إعادات النشر",
  feature: "عرض في ملفي الشخصي",
  notFeature: "إزالة من ملفي الشخصي",
  addToList: "إضافة إلى قائمة",
  note: "كتابة ملاحظة خاصة",
  editNote: "تعديل الملاحظة الخاصة",
  share: "نسخ الرابط",
  copied: "تم نسخ الرابط",
  removeFollower: "إزالة من المتابعين",
  mute: (name) => `كتم ${isolated(name)}`,
  unmute: (name) => `إلغاء كتم ${isolated(name)}`,
  block: (name) => `حظر ${isolated(name)}`,
  unblock: (name) => `إلغاء حظر ${isolated(name)}`,
  unmuteNow: "إلغاء الكتم",
  mutedUntil: (when) => `حتى ${when}`,
  unblockNow: "إلغاء الحظر",
  report: (name) => `الإبلاغ عن ${isolated(name)}`,
  undo: "تراجع",
  done: {
    muted: (name) => `لن تظهر لك منشورات ${isolated(name)}`,
    unmuted: (name) => `ستظهر لك منشورات ${isolated(name)} من جديد`,
    blocked: (name) => `تم حظر ${isolated(name)}`,
    unblocked: (name) => `أُلغي حظر ${isolated(name)}`,
    removed: (name) => `تمت إزالة ${isolated(name)} من متابعيك`,
    notify: (name) => `سيصلك إشعار بكل منشور من ${isolated(name)}`
  },

  // The menu at one's own picture
  you: (name) => `${isolated(name)}: صفحاتك وحساباتك`,
  switchTo: (name) => `التبديل إلى ${isolated(name)}`,
  addAccount: "إضافة حساب",
  logOutOf: (name) => `تسجيل خروج ${isolated(`@${name}`)}`,

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "كتم",
  blockNow: "حظر",
  noteAbout: (name) => `ملاحظة عن ${isolated(name)}`,
  myNote: "ملاحظتي",
  muted: "مكتوم"
}

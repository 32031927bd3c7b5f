/** Texts about messages: posts that only the people in a conversation can read. */
import type { AreaTexts } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

export const conversations: AreaTexts["conversations"] = {
  requests: (count: string) => `الطلبات (${count})`,
  empty: "لا توجد رسائل بعد",
  emptyHint: "يمكنك مراسلة شخص واحد أو مجموعة صغيرة. لا تظهر الرسائل للعامة أبدًا.",
  write: "رسالة جديدة",
  writeTo: (name) => `مراسلة ${isolated(name)}`,
  unread: "غير مقروءة",
  withNobody: "أنت فقط",
  options: "خيارات",
  markRead: "وضع علامة مقروءة",
  markUnread: "وضع علامة غير مقروءة",
  remove: "إزالة المحادثة",
  removeQuestion: "هل تريد إزالة هذه المحادثة من رسائلك؟ ستبقى عند الآخرين.",
  removed: "تمت إزالة المحادثة",
  you: "أنت: ",

  // Choosing recipients
  to: "إلى",
  find: "البحث بالاسم أو اسم المستخدم",
  takeOut: (name) => `إزالة ${isolated(name)}`,
  full: (count) => `الحد الأقصى لعدد الأشخاص الآخرين في المحادثة هو ${count}.`,
  nobody: "يجب اختيار من يتلقى هذه الرسالة.",

  // A conversation
  start: (names) => `هذه بداية محادثتك مع ${isolated(names)}.`,
  notEncrypted: "الرسائل غير مشفّرة من طرف إلى طرف.",
  earlier: "عرض الرسائل الأقدم",
  sentEarlier: "تبيّن أن رسالتك السابقة قد أُرسلت. تعديلاتك ما زالت هنا: أرسلها أيضًا أو أزلها.",
  placeholder: "كتابة رسالة",
  send: "إرسال",
  blocked: (name) => `لقد حظرت ${isolated(name)}. يلزم إلغاء الحظر لإرسال رسالة.`,
  unreachable: (name) => `لا يمكنك إرسال رسائل إلى ${isolated(name)}.`,
  leave: "مغادرة المحادثة",
  leaveQuestion: "هل تريد مغادرة هذه المحادثة؟ سيُبلَّغ الآخرون، ولن تصلك رسائلها بعد الآن. يمكنك العودة بالكتابة فيها.",
  farewell: "غادرتُ هذه المحادثة.",
  left: "غادرتَ هذه المحادثة",
  leftUntold: "غادرتَ هذه المحادثة، لكن تعذّر إبلاغ الآخرين.",
  rejoin: "غادرتَ هذه المحادثة. اكتب رسالة للانضمام إليها من جديد.",
  gone: counted("ar", {
    one: "حساب غير متاح",
    two: "حسابان غير متاحين",
    few: "# حسابات غير متاحة",
    many: "# حسابًا غير متاح",
    other: "# حساب غير متاح"
  }),
  ended: "أحد حسابات هذه المحادثة غير متاح، لذا لا تقبل رسائل جديدة.",
  continue: "المتابعة مع الآخرين",

  // People whom the text mentions
  confirm: (names) => `هل تريد إرسالها إلى ${isolated(names)} أيضًا؟`,
  confirmOnly: (names) => `هل تريد إرسالها إلى ${isolated(names)}؟`,
  confirmHint: "كل من تذكره يمكنه قراءة هذه الرسالة.",
  leaveOutHint: "عند الاستبعاد يُرسَل الاسم من دون العلامة @.",
  include: (names) => `إضافة ${isolated(names)} والإرسال`,
  leaveOut: (names) => `الإرسال من دون ${isolated(names)}`,
  keepWriting: "متابعة التحرير"
}

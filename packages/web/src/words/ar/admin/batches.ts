/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted, isolated } from "../../Grammar.ts"

export const batches = {
  title: "الإجراءات الجماعية",
  hint: "قرارات تشمل حسابات كثيرة دفعة واحدة",
  empty: "لا إجراءات جماعية بعد",
  filters: {
    name: "البحث بالاسم",
    active: "النشطة فقط",
    more: "مرشحات أخرى",
    posted: "كلمة أو رابط في منشور",
    email_domain: "نطاق البريد",
    ip: "عنوان IP أو شبكة",
    joined_after: "انضم بعد",
    joined_before: "انضم قبل",
    batch: "حسابات إجراء جماعي واحد"
  },
  newcomer: "جديد",
  pending: "ينتظر الموافقة",
  groupOwner: "مالك المجموعة",
  select: (name: string) => `تحديد ${isolated(name)}`,
  selectAll: "تحديد كل النتائج",
  selectNone: "إلغاء التحديد",
  spared: counted("ar", { other: "الحسابات الراسخة ومالكو المجموعات خارج التحديد: #" }),
  selectSpared: "تحديدها أيضًا",
  admittedTag: "مدعو أو مقبول",
  admitted: counted("ar", { other: "الحسابات المدعوة أو المقبولة ضمن التحديد: #" }),
  spareAdmitted: "استثناؤها",
  onlyNewest: counted("ar", { other: "يتسع الإجراء الواحد لأحدث # نتيجة فقط." }),
  actions: {
    suspend: counted("ar", { other: "تعليق الحسابات (#)" }),
    approve: counted("ar", { other: "قبول الحسابات (#)" }),
    vouch: counted("ar", { other: "تزكية الحسابات (#)" }),
    reject: counted("ar", { other: "رفض الحسابات (#)" })
  },
  hints: {
    suspend: "تُخفى منشوراتها وتُغلق البلاغات عنها، ولا يُرسل إليها بريد. يمكنك التراجع.",
    approve: "لن تسري عليها قيود الحسابات الجديدة.",
    vouch:
      "تنتهي عنها قيود الحسابات الجديدة، وتصل المنشورات المحتجزة بسببها. يبقى حظر الأعضاء وعوامل تصفيتهم ساريًا. لا يمكن التراجع.",
    reject: "تُحذف الحسابات ولا يُرسل إليها بريد. لا يمكن التراجع.",
    undo: "يُرفع التعليق الذي فرضه هذا الإجراء ويُعاد فتح بلاغاته. تبقى العقوبات الأخرى.",
    delete: "تُحذف الحسابات التي ما زالت معلّقة بهذا الإجراء مع كل محتواها. لا يمكن التراجع."
  },
  results: {
    suspend: counted("ar", { other: "الحسابات المعلّقة: #" }),
    approve: counted("ar", { other: "الحسابات المقبولة: #" }),
    vouch: counted("ar", { other: "الحسابات المزكّاة: #" }),
    reject: counted("ar", { other: "الحسابات المرفوضة: #" }),
    undo: counted("ar", { other: "الحسابات التي رُفع تعليقها: #" }),
    delete: counted("ar", { other: "الحسابات المحذوفة: #" })
  },
  skipped: counted("ar", { other: "المتخطّاة: #" }),
  suspendedOn: (when: string) => `عُلّقت في ${when}`,
  ofAccount: "الإجراءات الجماعية التي تشمل هذا الحساب",
  open: "فتح في الإجراءات الجماعية",
  progress: "التقدم",
  show: "عرض الحسابات",
  undo: "تراجع",
  delete: "حذف الحسابات",
  hold: {
    surge: (when: string) => `بدأت موجة تسجيلات في ${when}`,
    until: (when: string) => `يحتاج التسجيل المفتوح إلى موافقة حتى ${when}.`,
    networks: (networks: string) => `يسري هذا على ${networks} فقط.`,
    review: "مراجعة الحسابات الجديدة",
    start: counted("ar", { other: "اشتراط الموافقة # ساعات" }),
    end: "إنهاء اشتراط الموافقة",
    dismiss: "تجاهل",
    offer: "يمكن لأي شخص التسجيل، ولا شيء يصدّ موجات الإزعاج."
  }
}

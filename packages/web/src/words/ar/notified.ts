/** Texts about notifications. */
import type { AreaTexts } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

const others = counted("ar", {
  one: "شخص آخر",
  two: "شخصين آخرين",
  few: "# أشخاص آخرين",
  many: "# شخصًا آخر",
  other: "# شخص آخر"
})

export const notified: AreaTexts["notified"] = {
  whoAndOthers: (name, count) => `${name} و${others(count)}`,
  // Nouns, since verbs would need to know whether it was a man, a woman or several people.
  what: {
    favourite: (who) => `إعجاب بمنشورك من ${who}`,
    reblog: (who) => `إعادة نشر لمنشورك من ${who}`,
    follow: (who) => `متابعة جديدة من ${who}`,
    follow_request: (who) => `طلب متابعة من ${who}`,
    mention: (who) => `إشارة إليك من ${who}`,
    update: (who) => `تعديل من ${who} على منشور أعدت نشره`,
    status: (who) => `منشور جديد من ${who}`,
    quote: (who) => `اقتباس من ${who} لمنشورك`,
    quoted_update: (who) => `تعديل من ${who} على منشور اقتبسته`,
    poll: () => "انتهى استطلاع"
  },
  reacted: (who: string, emoji: string) => `تفاعل ${emoji} على منشورك من ${who}`,
  replies: counted("ar", {
    one: "رد واحد على منشورك",
    two: "ردان على منشورك",
    few: "# ردود على منشورك",
    many: "# ردًا على منشورك",
    other: "# رد على منشورك"
  }),
  fromApp: (name: string) => `إشعار من ${name}`,
  review: {
    "review.pending": "منشورك بانتظار موافقة مشرف",
    "review.approval": "وافق مشرف على منشورك",
    "review.rejection": "رفض مشرف منشورك"
  },
  notPublished: "لم يُنشر منشورك",
  failure: {
    kept: "لم يُنشر. سيُحذف بعد 30 يومًا من موعده ما لم تختر موعدًا جديدًا.",
    account_locked: "كان حسابك مجمّدًا أو موقوفًا.",
    parent_deleted: "حُذف المنشور الذي يردّ عليه.",
    reply_refused: "لم يعد بإمكانك الرد في هذه السلسلة.",
    quote_refused: "لم يعد بإمكانك اقتباس هذا المنشور.",
    group_refused: "لم يعد بإمكانك النشر في هذه المجموعة.",
    unclear_audience: "يبدأ النص باسم مجموعة خاصة.",
    keyword_refused: "يحتوي هذا المنشور على كلمة لا تسمح بها قواعد الخادم.",
    too_many_held: "يحتاج هذا المنشور إلى موافقة، والمنشورات المنتظرة كثيرة جدًا. حاول لاحقًا.",
    attachment_gone: "أحد المرفقات لم يعد موجودًا.",
    unreachable: "تعذّر على الخادم التحقق ممن يمكنه الرد على المنشور أو اقتباسه.",
    restored: "استُعيد الخادم من نسخة احتياطية. تحقق مما إذا كان المنشور قد ظهر بالفعل.",
    unknown: "السبب غير معروف."
  },
  show: { all: "الكل", mentions: "إشارات", likes: "إعجابات", reposts: "إعادات نشر", follows: "متابعات" },
  fresh: "إشعارات جديدة",
  emptyTitle: "لا شيء بعد",
  empty: {
    all: "تظهر هنا الردود والإعجابات والمتابعات التي تصلك.",
    mentions: "تظهر هنا الردود عليك والمنشورات التي تذكر اسمك.",
    likes: "تظهر هنا الإعجابات بمنشوراتك.",
    reposts: "تظهر هنا إعادات نشر منشوراتك.",
    follows: "تظهر هنا المتابعات الجديدة لك."
  },
  firstPost: "كتابة منشور",

  // Requests
  safety: {
    title: "وضع الأمان",
    until: (time: string) => `وضع الأمان مفعّل حتى ${time}`,
    hint:
      "يمكن لفريق الإشراف ومن تتابعهم فقط الرد عليك أو اقتباس منشوراتك أو مراسلتك أو إشعارك. تُؤجَّل إشعارات الآخرين ورسائلهم، بما فيها غير المقروءة وما وصل خلال اليوم الأخير.",
    day: "تفعيل ليوم",
    week: "تفعيل لأسبوع",
    off: "إيقاف"
  },
  bulk: {
    selectAll: "تحديد الكل",
    selectNone: "إلغاء التحديد",
    accept: (count: number) => `قبول (${count})`,
    dismiss: (count: number) => `تجاهل (${count})`,
    block: (count: number) => `حظر (${count})`,
    question: (count: number) => `هل تريد حظر الحسابات المحددة (${count})؟ لن تتمكن من متابعتك أو مراسلتك.`
  },
  requestsTitle: "الإشعارات المؤجَّلة",
  requestsWaiting: counted("ar", {
    one: "من شخص قد لا يكون من معارفك",
    two: "من شخصين قد لا يكونان من معارفك",
    few: "من # أشخاص قد لا يكونون من معارفك",
    many: "من # شخصًا قد لا يكونون من معارفك",
    other: "من # شخص قد لا يكونون من معارفك"
  }),
  requestsEmpty: "لا أحد في الانتظار",
  requestsEmptyHint: "يمكن أن تنتظر هنا الإشعارات من غير معارفك، حسب إعداداتك.",
  messageRequests: "طلبات المراسلة",
  messageRequestsEmpty: "لا توجد طلبات مراسلة",
  requestsSettings: "اختيار ما يُؤجَّل",
  count: counted("ar", {
    zero: "لا إشعارات",
    one: "إشعار واحد",
    two: "إشعاران",
    few: "# إشعارات",
    many: "# إشعارًا",
    other: "# إشعار"
  }),
  accept: "قبول",
  dismiss: "تجاهل",
  accepted: (name) => `ستصلك الآن إشعارات من ${isolated(name)}`
}

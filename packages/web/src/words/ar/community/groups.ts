/** Texts about groups. */
import type { AreaTexts } from "../../en.ts"
import { counted, isolated } from "../../Grammar.ts"

export const groups: AreaTexts["groups"] = {
  mine: "مجموعاتي",
  directory: "البحث عن مجموعات",
  search: "بحث في المجموعات",
  searchPosts: "بحث في منشورات هذه المجموعة",
  noneMine: "لم تنضم إلى أي مجموعة بعد",
  none: "لا توجد مجموعات بعد",
  hint: "المجموعة مكان لمنشورات صف أو فريق أو نادٍ.",
  create: "مجموعة جديدة",
  createNow: "إنشاء المجموعة",
  mayNotCreate: "لا يمكنك إنشاء مجموعة على هذا الخادم",
  memberCount: counted("ar", {
    zero: "لا أعضاء",
    one: "عضو واحد",
    two: "عضوان",
    few: "# أعضاء",
    many: "# عضوًا",
    other: "# عضو"
  }),
  unread: counted("ar", {
    zero: "لا منشورات غير مقروءة",
    one: "منشور واحد غير مقروء",
    two: "منشوران غير مقروءين",
    few: "# منشورات غير مقروءة",
    many: "# منشورًا غير مقروء",
    other: "# منشور غير مقروء"
  }),

  name: "الاسم",
  username: "اسم المستخدم",
  usernameHint: "حروف لاتينية وأرقام وشرطات سفلية. لا يمكن تغييره لاحقًا.",
  description: "الوصف",
  seenByAll: "يرى الجميع الاسم والوصف والقواعد، حتى في المجموعة الخاصة.",
  whoReads: "من يمكنه القراءة",
  staysSo: "لا يمكن تغيير هذا لاحقًا.",
  visibility: {
    public: "مجموعة عامة",
    private: "مجموعة خاصة"
  },
  visibilityHints: {
    public: "يقرأ منشوراتها كل من يمكنه قراءة هذا الخادم.",
    private: "يقرأ منشوراتها الأعضاء فقط، بما فيها المنشورات السابقة."
  },
  whoJoins: "من يمكنه الانضمام",
  joining: {
    open: "الانضمام متاح للجميع",
    approval: "الانضمام بموافقة المشرفين",
    invitation: "بدعوة فقط"
  },
  discoverable: "إظهارها في الدليل",

  join: "انضمام",
  ask: "طلب الانضمام",
  withdraw: "سحب الطلب",
  accept: "قبول",
  decline: "رفض",
  states: {
    invited: "لديك دعوة",
    requested: "بانتظار الموافقة",
    banned: "أنت ممنوع من هذه المجموعة"
  },
  leave: "مغادرة المجموعة",
  leaveQuestion: (name) => `مغادرة ${isolated(name)}؟ تبقى منشوراتك في المجموعة.`,
  choices: "إعداداتك",
  home: "إظهار منشوراتها في الرئيسية",
  notify: "إشعاري بالمنشورات الجديدة",
  members: "الأعضاء",
  roles: {
    member: "عضو",
    moderator: "مشرف",
    owner: "مالك المجموعة"
  },
  repliesAtLeast: counted("ar", {
    one: "رد واحد على الأقل",
    two: "ردّان على الأقل",
    few: "# ردود على الأقل",
    many: "# ردًا على الأقل",
    other: "# رد على الأقل"
  }),
  noPosts: "لا توجد منشورات بعد",
  closed: "هذه المجموعة خاصة",
  closedHint: "لا يرى منشوراتها وأعضاءها إلا الأعضاء.",

  writeIn: "الكتابة إلى المجموعة",
  audience: {
    public: (name) => `النشر في ${isolated(name)}. يمكن للجميع رؤيته.`,
    private: (name) => `لا يراه إلا أعضاء ${isolated(name)}.`
  },
  membersOnly: {
    seenByAll: "يرى جميع أعضاء هذا الخادم الاسم والوصف والقواعد، حتى في المجموعة الخاصة.",
    audience: { public: (name) => `النشر في ${isolated(name)}. يمكن لجميع أعضاء هذا الخادم رؤيته.` },
    readers: {
      public: "يمكن لجميع أعضاء هذا الخادم رؤيته.",
      unlisted: "يمكن لجميع أعضاء هذا الخادم رؤيته، لكنه لا يظهر في الخطوط الزمنية العامة."
    }
  },
  readers: {
    public: "يمكن للجميع رؤيته.",
    unlisted: "يمكن للجميع رؤيته، لكنه لا يظهر في الخطوط الزمنية العامة.",
    private: "لا يراه إلا متابعوك والمذكورون فيه.",
    direct: "لا يراه إلا المذكورون فيه."
  },
  gone: "هذه المجموعة غير متاحة.",
  goneName: "مجموعة غير متاحة",
  unclear: (name) => `${isolated(name)} مجموعة خاصة. للنشر فيها يجب أن يبدأ النص باسمها، وإلا فيجب حذف علامة @.`,
  joinFirst: (name) => `النشر في ${isolated(name)} للأعضاء فقط.`,
  otherGroup: (name) => `لا يمكن إرسال هذا المنشور إلى ${isolated(name)}. يجب ألا يبدأ بهذا الاسم.`,

  notified: {
    "group.invitation": (group, who) => `دعوة من ${who} إلى ${group}`,
    "group.request": (group, who) => `طلب من ${who} للانضمام إلى ${group}`,
    "group.approval": (group) => `تم قبول طلب انضمامك إلى ${group}`,
    "group.removal": (group) => `تمت إزالتك من ${group}`,
    "group.post_removal": (group) => `حذف أحد المشرفين منشورك في ${group}`
  },
  seeInvitation: "عرض الدعوة",
  seeRequests: "عرض الطلبات",

  manage: "إدارة المجموعة",
  tabs: {
    requests: "الطلبات",
    invitations: "الدعوات",
    bans: "الممنوعون",
    reports: "البلاغات"
  },
  empty: {
    requests: "لا أحد ينتظر الانضمام",
    invitations: "لا توجد دعوات معلّقة",
    bans: "لا أحد ممنوع",
    reports: "لا توجد بلاغات مفتوحة"
  },
  find: {
    invitations: "البحث عن أشخاص لدعوتهم",
    bans: "البحث عن أشخاص لمنعهم"
  },
  requestsWaiting: "هناك طلبات انضمام",
  reportsWaiting: "هناك بلاغات مفتوحة",
  link: {
    title: "رابط الانضمام",
    hint: "يمكن لكل من لديه الرابط أو رمز QR الخاص به الانضمام دون طلب.",
    newcomers: {
      admitted: "يمكن لكل من لديه الرابط الانضمام وإنشاء حساب لذلك.",
      approval: "يمكن لكل من لديه الرابط الانضمام. تنتظر الحسابات الجديدة موافقة مشرفي الخادم.",
      refused: "يمكن لكل من لديه الرابط وحساب هنا الانضمام. الرابط لا ينشئ حسابات."
    },
    end: "إيقاف الرابط",
    endQuestion: "هل تريد إيقاف هذا الرابط؟ سيتوقف عن العمل هو ورمز QR الخاص به. يبقى من انضموا.",
    paused: "لا يعمل حاليًا",
    invalid: "لم يعد هذا الرابط يعمل",
    invalidHint: "اطلب رابطًا جديدًا من مشرفي المجموعة."
  },
  personal: {
    isFor: (name) => `هذه الدعوة موجّهة إلى ${isolated(name)}`,
    forOther: "هذه الدعوة لعنوان بريد إلكتروني آخر",
    loggedInAs: (name) => `أنت مسجّل الدخول بالحساب ${isolated(name)}. إن كانت الدعوة لك والحساب لغيرك فسجّل الخروج أولًا.`,
    logOut: "تسجيل الخروج والمتابعة",
    isMine: (name) => `إنها لي: الانضمام بالحساب ${isolated(name)}`,
    question: (name) => `هل تنضم بالحساب ${isolated(name)}؟ يعمل الرابط مرة واحدة، فلا تفعل ذلك إلا إن كانت الدعوة لك.`
  },
  invitePeople: "دعوة أشخاص",
  invite: "دعوة",
  invited: (name) => `تمت دعوة ${isolated(name)}`,
  uninvite: "سحب",
  admit: "قبول",
  reject: "رفض",
  appoint: {
    member: "جعله عضوًا عاديًا",
    moderator: "تعيينه مشرفًا",
    owner: "تعيينه مالكًا للمجموعة"
  },
  ownerQuestion: (name) => `تعيين ${isolated(name)} مالكًا؟ يمكن للمالك تغيير دورك وحذف المجموعة.`,
  remove: "إزالة من المجموعة",
  removeQuestion: (name) => `إزالة ${isolated(name)} من المجموعة؟ تبقى المنشورات.`,
  ban: "منع",
  banQuestion: (name) =>
    `منع ${isolated(name)}؟ تنتهي العضوية ويُلغى تثبيت منشورات الحساب، ولا يمكن الانضمام مجددًا أو المشاركة حتى رفع المنع.`,
  unban: "رفع المنع",
  pin: "تثبيت في المجموعة",
  unpin: "إلغاء التثبيت في المجموعة",
  pinned: "تم التثبيت في المجموعة",
  important: {
    title: "منشور مهم",
    list: (count) => `المنشورات المهمة (${count})`,
    gotIt: "فهمت",
    gotItHint: "يرى المشرفون أنك أكّدت",
    confirmed: "تم التأكيد",
    mark: "تمييز كمنشور مهم",
    question:
      "يصل إشعار هنا إلى جميع الأعضاء. ولا يصلهم إشعار فوري أو بريد إلكتروني إلا إن سمحت إعداداتهم، والبريد متوقف عادةً. يُثبَّت المنشور ويبقى في الأعلى عند كل عضو حتى يضغط «فهمت». وسترى من لم يفعل.",
    notify: "إشعار جميع الأعضاء",
    marked: "تم تمييزه كمنشور مهم",
    unmark: "إلغاء تمييزه كمهم",
    unmarked: "لم يعد مهمًا، ويبقى مثبّتًا.",
    waiting: "لم يؤكدوا بعد",
    waitingCount: (waiting, asked) => `لم يؤكدوا بعد: ${waiting} من ${asked}`,
    everyone: "أكّد الجميع",
    more: "عرض المزيد"
  },
  removePost: "حذف من المجموعة",
  reportAbout: (name) => `بلاغ عن ${isolated(name)}`,
  reportsHint: "تصل هذه البلاغات إلى مشرفي الخادم أيضًا. لا يظهر لك مرسلها.",
  postsGone: "حُذفت المنشورات المبلّغ عنها.",
  resolve: "تحديد كمحلول",
  delete: "حذف المجموعة",
  deleteQuestion: (name) => `حذف ${isolated(name)} مع منشورات كل أعضائها؟ لا يمكن التراجع عن ذلك.`,
  typeName: (name) => `للتأكيد، اكتب اسم المجموعة: ${isolated(name)}`,

  staffHint: "كل المجموعات، ومن يمكنه إنشاؤها",
  whoCreates: "من يمكنه إنشاء المجموعات",
  creators: {
    member: "الجميع",
    moderator: "المشرفون فما فوق",
    admin: "المديرون ومالكو الخادم",
    owner: "مالكو الخادم فقط"
  },
  read: "قراءة المنشورات",
  readingIsLogged: "هذه المجموعة خاصة. تُسجَّل قراءتك لها في سجل الإشراف.",
  actingIsLogged: "أنت هنا بصفتك من فريق الخادم. تُسجَّل تغييراتك وما تقرؤه من مجموعة خاصة في سجل الإشراف.",
  invitedTo: "ينضم الأعضاء الجدد إلى هذه المجموعات"
}

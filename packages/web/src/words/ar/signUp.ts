/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/ar"
import { counted, isolated } from "../Grammar.ts"

export const signUp = {
  expiresAfter: "تنتهي بعد",
  never: "أبدًا",
  until: (time: string) => `حتى ${time}`,
  mode: {
    title: "التسجيل",
    hint: "من يمكنه الانضمام ومن يمكنه الدعوة",
    ...signUpModes,
    inviters: "من يمكنه الدعوة",
    roles: {
      member: "كل الأعضاء",
      moderator: "المشرفون فما فوق",
      admin: "المديرون والمالكون",
      owner: "المالكون فقط"
    },
    confirm: "تأكيد عناوين البريد",
    confirmHint: "لا تُعتمد الحسابات والعناوين الجديدة إلا بعد فتح الرابط المرسل.",
    noMail: "لا أثر لهذا حتى تضبط خادم بريد في قسم البريد."
  },
  invitations: {
    one: "دعوة",
    title: "الدعوات",
    hint: "ادعُ الآخرين برابط",
    intro: "يمكن لكل من لديه الرابط التسجيل به.",
    note: "ملاحظة",
    maxUses: "عدد الاستخدامات (فارغ لعدد غير محدود)",
    create: "أنشئ رابطًا",
    copy: "انسخ الرابط",
    revoke: "إلغاء",
    uses: (count: string) => `الاستخدامات: ${count}`,
    states: {
      expired: "منتهية",
      revoked: "ملغاة",
      suspended: "حساب منشئها موقوف",
      used_up: "مستنفدة"
    },
    empty: "لا دعوات بعد",
    closed: "التسجيل مغلق حتى بالدعوات.",
    notAllowed: "لا يسمح دورك بالدعوة على هذا الخادم."
  },
  list: {
    title: "الدعوة من قائمة",
    hint: "صف أو فريق دفعة واحدة، ولكل شخص رابطه",
    intro:
      "الصق صفوفًا من جدول بيانات أو اختر ملف CSV: البريد الإلكتروني والاسم والمجموعات. العنوان وحده مطلوب. سترى كل صف قبل إرسال أي شيء.",
    people: "الأشخاص، واحد في كل سطر",
    example: "huda@example.org, هدى سالم, نادي الشطرنج",
    check: "فحص القائمة",
    nobody: "لا يوجد أشخاص في هذه القائمة.",
    tooLong: "هذه القائمة طويلة جدًا. قسّمها إلى أجزاء لا يزيد كل منها على 1000 شخص.",
    openQuote: counted("ar", { other: "علامة اقتباس في السطر # غير مغلقة." }),
    chooseAddresses: "اختر العمود الذي فيه عناوين البريد الإلكتروني.",
    columns: "محتوى كل عمود",
    column: counted("ar", { other: "العمود #" }),
    meanings: {
      email: "البريد الإلكتروني",
      name: "الاسم",
      given: "الاسم الأول",
      family: "اسم العائلة",
      groups: "المجموعات",
      ignored: "تجاهل"
    },
    groupsForAll: "مجموعات لكل من في القائمة",
    findGroup: "البحث عن مجموعة",
    inviteMembers: "دعوة من لديهم حساب إلى مجموعاتهم أيضًا",
    asMember: (name: string) => `إلى المجموعات فقط، بالحساب ${isolated(name)}`,
    memberRefused: "تتعذر الدعوة إلى بعض المجموعات بسبب منع أو حظر أو حساب غير نشط.",
    toInvite: counted("ar", { other: "ستتم دعوتهم: #" }),
    wereInvited: counted("ar", { other: "تمت دعوتهم: #" }),
    skipped: counted("ar", {
      other: "المستبعَدون بسبب مشكلة: #. يمكنك تصحيح القائمة وفحصها مرة أخرى. لن يُدعى أحد مرتين."
    }),
    withMail: "يصل كل شخص بريد فيه رابط يعمل مرة واحدة.",
    mailsOnTheWay: "الرسائل في طريقها.",
    withoutMail: "لا يرسل هذا الخادم بريدًا، لذا ستحصل على الروابط لتوزيعها. كل رابط يعمل مرة واحدة.",
    undelivered: "لم تُسلَّم الرسالة. أوصل الرابط بنفسك، أو ألغِ الدعوة وادعُ هذا الشخص من جديد.",
    groupsIgnored: "تبقى المجموعات كما كانت. لتغييرها، ألغِ الدعوة وادعُ هذا الشخص من جديد.",
    foreignGroups: "لست مشرفًا على هذه المجموعات، لذا سيُظهر السجل أنك دعوت إليها:",
    leftToday: counted("ar", { other: "هذا يتجاوز الحد اليومي للخادم. الدعوات المتبقية الآن: #" }),
    send: counted("ar", { other: "دعوة الأشخاص (#)" }),
    download: "تنزيل الروابط (CSV)",
    person: "الشخص",
    place: "السطر",
    line: counted("ar", { other: "السطر #" }),
    ready: "جاهز",
    invited: "مدعو",
    accepted: "مقبولة",
    acceptedBy: (name: string) => `قبلها ${isolated(name)}`,
    usedBy: (name: string) => `استخدمها ${isolated(name)} بعنوان آخر`,
    inviteAgain: "إعادة الدعوة",
    earlier: "الدعوات الشخصية",
    unread: "تتعذر قراءة هذا السطر. تحقق من أعمدته وعلامات الاقتباس",
    problems: {
      invalid_email: "لا يوجد بريد إلكتروني صالح",
      duplicate: "هذا العنوان موجود في سطر سابق",
      member: "لديه حساب",
      invited: "مدعو من قبل",
      blocked_email: "هذا العنوان محظور",
      invalid_name: "الاسم طويل جدًا أو فيه أحرف تالفة",
      unknown_group: "لا توجد هذه المجموعة:",
      ambiguous_group: "عدة مجموعات تحمل هذا الاسم. اكتب اسم المستخدم الخاص بها مع @:",
      not_moderator: "لست مشرفًا على هذه المجموعة:",
      too_many_groups: "مجموعات كثيرة جدًا"
    }
  },
  help: {
    onlyUnconfirmed: "غير المؤكَّدين فقط",
    waits: "لم يؤكد هذا الشخص بريده الإلكتروني، لذا لا يمكنه تسجيل الدخول بعد.",
    confirm: "تأكيد العنوان",
    confirmMeaning: (email: string) =>
      `لا تؤكد ${
        isolated(email)
      } إلا إذا كنت تعلم أنه عنوان هذا الشخص. من يقرأ بريده يستطيع اختيار كلمة مرور جديدة للحساب.`,
    confirmed: "تم تأكيد العنوان",
    otherAddress: "تغيّر العنوان في هذه الأثناء. تحقق منه مرة أخرى.",
    sendLink: "إرسال رابط كلمة المرور",
    sendLinkMeaning:
      "سيصل هذا الشخص بريد فيه رابط لاختيار كلمة مرور جديدة. لن ترى الرابط، وتبقى كلمة المرور القديمة صالحة حتى يستخدمه.",
    linkSent: "الرابط في طريقه",
    noAddress: "ليس لهذا الحساب بريد إلكتروني مؤكَّد.",
    noMail: "لا يستطيع هذا الخادم إرسال البريد. يمكن لمالكه إعداد ذلك في قسم البريد.",
    tooOften: "أُرسلت عدة روابط قبل قليل. حاول مرة أخرى بعد ساعة."
  },
  applications: {
    title: "طلبات الانضمام",
    hint: "حسابات جديدة تنتظر الموافقة",
    empty: "لا أحد ينتظر",
    unconfirmed: "البريد غير مؤكَّد",
    approve: "موافقة",
    reject: "رفض",
    question: (username: string) => `أترفض ${username}؟ سيُحذف الحساب.`
  },
  blocks: {
    title: "حظر التسجيل",
    hint: "نطاقات البريد والعناوين والشبكات",
    kinds: {
      domains: "نطاقات البريد",
      addresses: "العناوين",
      networks: "الشبكات"
    },
    hints: {
      domains: "يشمل النطاقات الفرعية. تبقى الحسابات الحالية.",
      addresses: "يشمل الصيغ التي فيها نقاط أو لاحقة +. لا يُحفظ إلا ملخص العنوان.",
      networks: "«منع الوصول» يشمل أيضًا الأعضاء الذين يستخدمون تلك الشبكة."
    },
    domain: "النطاق",
    network: "عنوان IP أو نطاق عناوين",
    severity: "الأثر",
    severities: {
      sign_up_requires_approval: "اشتراط الموافقة",
      sign_up_block: "منع التسجيل",
      no_access: "منع الوصول"
    },
    add: "حظر",
    remove: "إلغاء الحظر",
    test: "هل هو محظور؟",
    isBlocked: "هذا العنوان محظور",
    isNotBlocked: "هذا العنوان ليس في القائمة",
    match: "العنوان الذي فحصته",
    refused: (count: number) => `المرفوض في آخر 7 أيام: ${count}`,
    empty: "لا شيء محظور"
  },
  email: {
    title: "عنوان البريد الإلكتروني",
    next: "العنوان الجديد",
    password: "كلمة المرور للتأكيد",
    change: "غيّر العنوان",
    waiting: (email: string) => `لإتمام التغيير افتح الرابط الذي أرسلناه إلى ${email}.`,
    cancel: "أبقِ العنوان القديم",
    invalid: "أدخل عنوان بريد صالحًا.",
    taken: "يستخدم حساب آخر هذا العنوان.",
    blocked: "لا يمكن استخدام هذا العنوان هنا."
  }
}

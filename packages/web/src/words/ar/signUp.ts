/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/ar"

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
  applications: {
    title: "طلبات الانضمام",
    hint: "حسابات جديدة تنتظر الموافقة",
    empty: "لا أحد ينتظر",
    unconfirmed: "لم يؤكَّد بعد",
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

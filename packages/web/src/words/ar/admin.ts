/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/ar"
import { apps } from "./admin/apps.ts"
import { batches } from "./admin/batches.ts"
import { files } from "./admin/files.ts"
import { storage } from "./admin/storage.ts"
import { webhooks } from "./admin/webhooks.ts"

export const admin = {
  apps,
  batches,
  files,
  storage,
  webhooks,
  overview: "نظرة عامة",
  overviewHint: "ما ينتظرك وما حدث",
  toOverview: "عرض ما ينتظر",
  find: "ابحث عن صفحة",
  notFound: "لا توجد صفحة مطابقة",
  groups: {
    moderation: "الإشراف",
    members: "الأعضاء",
    community: "المجتمع",
    server: "الإعدادات والحالة"
  },
  cluster: { title: "العنقود", hint: "الخلايا والعمليات والأجزاء والفاعلون مباشرة" },
  held: { title: "المنشورات المحجوزة", hint: "منشورات لا تظهر إلا بموافقتك" },
  hints: {
    reports: "ما أبلغ عنه الأعضاء وقواعد الكلمات",
    appeals: "أعضاء يطلبون رفع عقوبة",
    people: "كل الحسابات مع بلاغاتها وعقوباتها",
    log: "من فعل ماذا ولماذا",
    status: "الطلبات والتسليم والذاكرة مباشرة"
  },
  waiting: (count: string) => `${count} في الانتظار`,
  nothingWaits: "لا شيء ينتظر",
  review: "مراجعة",
  seeAll: "عرض الكل",
  lastMonth: "آخر 30 يومًا",
  noRules: "لا قواعد بعد",
  problems: {
    confirmClock: "الساعة صحيحة",
    title: "المشكلات",
    none: "لا توجد",
    since: (when: string): string => `منذ ${when}`
  },
  lastBackup: { title: "آخر نسخة احتياطية كاملة", none: "لا توجد بعد" },
  jobs: {
    title: "المهام المتعثرة",
    hint: "مهام الخلفية للعملية التي استجابت. تُعاد المحاولة تلقائيًا، والتفاصيل في سجل الخادم.",
    name: "المهمة",
    problem: "المشكلة",
    overdue: "تستغرق أطول بكثير من المتوقع",
    succeeded: "آخر نجاح"
  },
  columns: {
    status: "الحالة",
    when: "الوقت",
    reason: "السبب"
  },
  panels: {
    identity: "الاسم والتواصل",
    identityHint: "كيف يعرّف الخادم بنفسه للزوار والتطبيقات.",
    reading: "القراءة",
    readingHint: "من يرى المنشورات، وفي أي خطوط زمنية.",
    joining: "الأعضاء الجدد",
    atOnce: "يسري التغيير فورًا.",
    invitations: "الدعوات والبريد",
    staff: "فريق الإدارة",
    ssoHint: "يسجّل الناس الدخول بحساب مدرستك أو شركتك عبر OpenID Connect."
  },
  editor: {
    preview: "معاينة",
    empty: "يظهر هنا ما تكتبه كما سيراه الأعضاء.",
    bold: "عريض",
    italic: "مائل",
    link: "رابط",
    list: "قائمة",
    useMarkdown: "التنسيق بـ Markdown"
  },
  announcements: {
    shown: "معروض",
    planned: "مجدول",
    ended: "منتهٍ"
  },
  emoji: {
    pictures: "الصور",
    hint: "أضف عدة صور معًا. يُسمّى كل رمز باسم ملفه.",
    shortcodeOf: (file: string) => `الرمز القصير للملف ⁨${file}⁩`,
    leaveOut: (file: string) => `استبعاد ⁨${file}⁩`,
    taken: "هذا الرمز القصير مستخدم.",
    invalid: "استخدم من 2 إلى 64 من الحروف a إلى z والأرقام والشرطة السفلية.",
    tooMany: (max: string) => `أضف ${max} على الأكثر في المرة الواحدة. استُبعد الباقي.`,
    noCategory: "بلا فئة"
  },
  colour: {
    code: "رمز اللون",
    light: "فاتح",
    dark: "داكن",
    names: {
      violet: "بنفسجي",
      blue: "أزرق",
      teal: "فيروزي",
      green: "أخضر",
      amber: "كهرماني",
      pink: "وردي",
      slate: "رمادي"
    }
  },
  invitation: {
    qrCode: "رمز QR",
    scan: "امسحه بكاميرا الهاتف للانضمام.",
    download: "تنزيل للطباعة"
  },
  checklist: {
    readers,
    title: "جهّز خادمك",
    dismiss: "إخفاء قائمة المهام",
    isDone: "تم",
    show: "إظهار قائمة المهام في الرئيسية",
    showHint: "يراها المالكون فقط حتى تكتمل كل الخطوات.",
    progress: (done: number, count: number): string => `تم ${done} من ${count}`,
    steps: {
      logo: "أضف شعارًا",
      rules: "اكتب القواعد",
      post: "انشر أول منشور",
      invite: "ادعُ أشخاصًا",
      mail: "اضبط البريد الإلكتروني",
      address: "احصل على عنوان عام",
      backup: "أنشئ نسخة احتياطية"
    },
    guides: {
      address:
        "تحمل الروابط والدعوات الآن عنوانًا لا يعمل إلا على هذا الجهاز أو هذه الشبكة. وجّه نطاقًا إلى الخادم، وضع أمامه وكيلًا يدعم HTTPS، واضبط متغيرات البيئة هذه، ثم أعد تشغيل الخادم.",
      backup:
        "شغّل هذا الأمر على الخادم. يكتب كل الحسابات والمنشورات والصور في ملف واحد دون إيقاف الخادم. احفظ الملف على جهاز آخر وكرّر ذلك بانتظام. لإنشاء نسخة كل ليلة، اضبط BACKUP_TO على مجلد أو حاوية S3."
    },
    manual: "التفاصيل في الدليل:"
  },
  suggested: {
    title: "الأعضاء الجدد",
    hint: "من يُقترح عليهم متابعته أولًا",
    heading: "الحسابات المقترحة",
    about: "تظهر هذه الحسابات أولًا وبهذا الترتيب حيثما تُعرض اقتراحات المتابعة. لا يتابعها أحد تلقائيًا.",
    none: "لا حسابات بعد",
    addMe: "إضافة حسابي",
    hidden: "لا يظهر: هذا الشخص لا يريد أن يُقترح.",
    gone: "هذا الحساب لم يعد متاحًا",
    full: "القائمة ممتلئة. أزل حسابًا لإضافة آخر."
  }
}

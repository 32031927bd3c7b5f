/** Texts of the settings. */
import type { AreaTexts } from "../en.ts"
import { counted, isolated } from "../Grammar.ts"

const days = counted("ar", { many: "# يومًا", other: "# يوم" })

export const preferences: AreaTexts["preferences"] = {
  profile: {
    title: "الملف الشخصي",
    hint: "الاسم والصور ونبذة عنك",
    name: "الاسم",
    note: "نبذة عنك",
    picture: "الصورة الشخصية",
    header: "صورة الغلاف",
    choosePicture: "اختيار صورة",
    removePicture: "إزالة الصورة",
    fields: "المزيد عنك",
    fieldsHint: "مثل موقعك الإلكتروني، أو كيفية مخاطبتك.",
    websites: "المواقع التي تكتب فيها",
    websitesHint:
      "موقع واحد في كل سطر. إذا ذكرتك صفحة منها في الوسم fediverse:creator، فستشير معاينتها إلى ملفك الشخصي.",
    fieldName: "العنوان",
    fieldValue: "المحتوى",
    tags: "الوسوم المميزة",
    tagsHint: "تظهر في ملفك الشخصي، مع منشوراتك التي تحملها.",
    addTag: "إضافة وسم",
    add: "إضافة",
    removeTag: (name) => `إزالة ${isolated(`#${name}`)}`,
    see: "عرض ملفي الشخصي"
  },
  privacy: {
    title: "الخصوصية",
    hint: "من يعثر عليك، ومن يقرأ منشوراتك",
    found: "حسابك",
    locked: "الموافقة على المتابعين",
    lockedHint: "تتطلب متابعتك موافقتك. لا يقرأ المنشورات المخصصة للمتابعين سواهم.",
    discoverable: "اقتراح حسابي على الآخرين",
    discoverableHint: "يظهر حسابك في اقتراحات المتابعة، وتظهر منشوراتك في الرائج وفي «لك» لدى من لا يتابعونك.",
    indexable: "إظهار منشوراتي في البحث",
    indexableHint: "يمكن لكل من على هذا الخادم البحث في منشوراتك العامة.",
    hideFollows: "إخفاء متابعاتي",
    hideFollowsHint: "لا يرى الآخرون متابعيك ولا متابعاتك.",
    posting: "المنشورات الجديدة",
    visibility: "من يراها، ما لم يُحدَّد غير ذلك؟",
    sensitive: "تغطية صوري",
    sensitiveHint: "تظهر الصور بعد النقر عليها."
  },
  notifications: {
    title: "الإشعارات",
    hint: "يمكن تأجيل الإشعارات من غير معارفك إلى حين قبولها، أو تجاهلها.",
    short: "من يمكنه لفت انتباهك",
    from: {
      forNotFollowing: "من ليسوا ضمن متابعاتك",
      forNotFollowers: "من لا يتابعونك",
      forNewAccounts: "الحسابات التي عمرها أقل من شهر",
      forPrivateMentions: "الرسائل غير المطلوبة"
    },
    actions: { accept: "إظهار", filter: "تأجيل", drop: "تجاهل" }
  },
  appearance: {
    title: "المظهر",
    hint: "السمة واللغة والحجم",
    theme: "السمة",
    themes: { system: "مثل النظام", light: "فاتحة", dark: "داكنة" },
    size: "حجم النص",
    sizes: { small: "صغير", normal: "عادي", large: "كبير", larger: "كبير جدًا" },
    language: "اللغة",
    motion: "تقليل الحركة",
    motionHint: "تبقى الصور المتحركة ثابتة إلى حين فتحها."
  },
  mutes: {
    title: "الأشخاص المكتومون",
    hint: "لا تظهر لك منشوراتهم",
    empty: "لا يوجد أشخاص مكتومون",
    emptyHint: "يمكنك كتم أي شخص من قائمة ملفه الشخصي، دون إعلامه بذلك."
  },
  blocks: {
    title: "الأشخاص المحظورون",
    hint: "لا يرى أي منكما الآخر",
    empty: "لا يوجد أشخاص محظورون",
    emptyHint: "يمكنك حظر أي شخص من قائمة ملفه الشخصي."
  },
  filters: {
    title: "المرشّحات",
    hint: "كلمات لإخفائها",
    empty: "لا توجد مرشّحات بعد",
    emptyHint: "يخفي المرشّح المنشورات التي تحتوي على كلمات من اختيارك.",
    create: "مرشّح جديد",
    edit: "تعديل المرشّح",
    remove: "حذف المرشّح",
    words: "كلمات أو عبارات",
    wordsHint: "واحدة في كل سطر.",
    wholeWords: "الكلمات الكاملة فقط",
    name: "الاسم",
    nameHint: "يظهر مكان المنشور المخفي. وإن لم يوجد اسم، ظهرت الكلمات.",
    where: "أين؟",
    contexts: {
      home: "الرئيسية والقوائم",
      notifications: "الإشعارات",
      public: "الاستكشاف والوسوم",
      thread: "المحادثات",
      account: "الملفات الشخصية"
    },
    action: "ماذا يحدث للمنشورات؟",
    actions: { warn: "تُغطى، وتظهر بالنقر عليها", hide: "تختفي تمامًا", blur: "تُغطى صورها فقط" },
    until: "ما المدة؟",
    durations: { 0: "إلى أن أحذفه", 3600: "ساعة واحدة", 86400: "يوم واحد", 604800: "أسبوع واحد", 2592000: days(30) },
    expired: "انتهى",
    ends: (when) => `ينتهي في ${when}`
  }
}

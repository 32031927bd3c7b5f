/** The texts of the app in Arabic. Actions are nouns, so that they fit men and women. */
import { admin } from "./ar/admin.ts"
import { community } from "./ar/community.ts"
import { audience } from "./ar/community/audience.ts"
import { drafts } from "./ar/community/drafts.ts"
import { emojiPicker } from "./ar/community/emojiPicker.ts"
import { firstSteps } from "./ar/community/firstSteps.ts"
import { formatting } from "./ar/community/formatting.ts"
import { groups } from "./ar/community/groups.ts"
import { personDialogs } from "./ar/community/personDialogs.ts"
import { reasons } from "./ar/community/reasons.ts"
import { refusals } from "./ar/community/refusals.ts"
import { replies } from "./ar/community/replies.ts"
import { searchTips } from "./ar/community/searchTips.ts"
import { server } from "./ar/community/server.ts"
import { conversations } from "./ar/conversations.ts"
import { forYou } from "./ar/forYou.ts"
import { insights } from "./ar/insights.ts"
import { lists } from "./ar/lists.ts"
import { log } from "./ar/log.ts"
import { mail } from "./ar/mail.ts"
import { moderation } from "./ar/moderation.ts"
import { notified } from "./ar/notified.ts"
import { operations } from "./ar/operations.ts"
import { preferences } from "./ar/preferences.ts"
import { push } from "./ar/push.ts"
import { quotes } from "./ar/quotes.ts"
import { relations } from "./ar/relations.ts"
import { reports } from "./ar/reports.ts"
import { sanctions } from "./ar/sanctions.ts"
import { secondFactor } from "./ar/secondFactor.ts"
import { setup } from "./ar/setup.ts"
import { signUp } from "./ar/signUp.ts"
import { threads } from "./ar/threads.ts"
import { transfer } from "./ar/transfer.ts"
import { video } from "./ar/video.ts"
import { viewer } from "./ar/viewer.ts"
import type { Words } from "./en.ts"
import { counted, isolated } from "./Grammar.ts"

const number = counted("ar", { other: "#" })
const posts = counted("ar", {
  zero: "لا منشورات",
  one: "منشور واحد",
  two: "منشوران",
  few: "# منشورات",
  many: "# منشورًا",
  other: "# منشور"
})
const people = counted("ar", {
  zero: "لا أحد",
  one: "شخص واحد",
  two: "شخصان",
  few: "# أشخاص",
  many: "# شخصًا",
  other: "# شخص"
})
const fromPeople = counted("ar", {
  one: "من شخص واحد",
  two: "من شخصين",
  few: "من # أشخاص",
  many: "من # شخصًا",
  other: "من # شخص"
})

export const ar: Required<Words> = {
  // Navigation
  home: "الرئيسية",
  homeTabs: { latest: "أحدث المنشورات", forYou: "لك" },
  explore: "استكشاف",
  search: "بحث",
  notifications: "الإشعارات",
  unread: counted("ar", {
    zero: "لا إشعارات غير مقروءة",
    one: "إشعار غير مقروء",
    two: "إشعاران غير مقروءين",
    few: "# إشعارات غير مقروءة",
    many: "# إشعارًا غير مقروء",
    other: "# إشعار غير مقروء"
  }),
  messagesTitle: "الرسائل",
  listsTitle: "القوائم",
  bookmarks: "العلامات المرجعية",
  favourites: "الإعجابات",
  profile: "الملف الشخصي",
  settings: "الإعدادات",
  about: "عن هذا الخادم",
  logIn: "تسجيل الدخول",
  signUp: "إنشاء حساب",
  demo: {
    sample: "نسخة تجريبية ببيانات نموذجية.",
    choose: "اختر حسابًا",
    member: "جرّب بصفتك عضوًا",
    owner: "شاهد العنقود بصفتك المالك"
  },
  skipToContent: "الانتقال إلى المحتوى",
  back: "رجوع",
  mainMenu: "القائمة الرئيسية",
  close: "إغلاق",
  cancel: "إلغاء",
  save: "حفظ",
  saved: "تم الحفظ",

  // States
  loading: "جارٍ التحميل",
  tooManyRequests: (when: string) => `طلبات كثيرة جدًا. يُرجى إعادة المحاولة ${when}.`,
  notLoaded: "تعذّر التحميل.",
  mayBeUpdated: "ربما جرى تحديث التطبيق.",
  reload: "إعادة التحميل",
  tryAgain: "إعادة المحاولة",
  offline: "لا يوجد اتصال. يظهر ما تم تحميله سابقًا.",
  busy: {
    old: "الخادم مشغول. يظهر ما تم تحميله سابقًا.",
    waiting: "الخادم مشغول. سيتم التحميل تلقائيًا بعد قليل."
  },
  partial: "يتعذر الوصول إلى جزء من الخدمة الآن. قد لا يظهر بعض المحتوى.",
  allCaughtUp: "اطّلعت على كل جديد",
  readUntil: (when) => `توقفت قراءتك السابقة عند ${when}`,
  whileAway: "أثناء غيابك",
  awayPosts: (count, from) => `${posts(count)} ${fromPeople(from)}`,
  manyPosts: counted("ar", {
    one: "أكثر من منشور واحد",
    two: "أكثر من منشورين",
    few: "أكثر من # منشورات",
    many: "أكثر من # منشورًا",
    other: "أكثر من # منشور"
  }),
  showNew: "عرض المنشورات الجديدة",
  friendsReplied: counted("ar", {
    one: "ردّ شخص تتابعه",
    two: "ردّ شخصان تتابعهما",
    few: "ردّ # أشخاص تتابعهم",
    many: "ردّ # شخصًا تتابعهم",
    other: "ردّ # شخص تتابعهم"
  }),
  newerPosts: "منشورات أحدث",
  next: "التالي",
  previous: "السابق",
  endOfList: "هذا كل شيء",
  newPosts: counted("ar", {
    zero: "لا منشورات جديدة",
    one: "منشور جديد",
    two: "منشوران جديدان",
    few: "# منشورات جديدة",
    many: "# منشورًا جديدًا",
    other: "# منشور جديد"
  }),
  notDone: "لم تنجح العملية. يُرجى إعادة المحاولة.",
  pageMissing: "لا يوجد شيء في هذا العنوان",
  pageHiddenHint: "قد لا تكون علنية، أو ربما حُذفت، أو أن الرابط غير مكتمل.",
  pageMissingHint: "ربما حُذف المنشور، أو أن الرابط غير مكتمل.",
  toStart: "الانتقال إلى الصفحة الرئيسية",

  // Keyboard
  keys: "اختصارات لوحة المفاتيح",
  nextPost: "المنشور التالي",
  previousPost: "المنشور السابق",
  openPost: "فتح المنشور",

  // Posts
  reply: "رد",
  repost: "إعادة نشر",
  undoRepost: "التراجع عن إعادة النشر",
  like: "إعجاب",
  unlike: "إلغاء الإعجاب",
  bookmark: "إضافة إلى العلامات المرجعية",
  removeBookmark: "إزالة من العلامات المرجعية",
  more: "المزيد",
  reposted: (name) => `إعادة نشر من ${isolated(name)}`,
  replyTo: (name) => `رد على ${isolated(name)}`,
  replyToPost: "رد على منشور سابق",
  edited: "معدّل",
  showMore: "عرض المزيد",
  showLess: "عرض أقل",
  showAnyway: "عرض",
  hide: "إخفاء",
  sensitive: "صورة حساسة",
  filteredBy: (title) => `مخفي بالمرشّح: ${isolated(title)}`,
  picture: "صورة",
  activity: "نشاط",
  visibility: {
    public: "الجميع",
    unlisted: "الجميع، دون الظهور في الخطوط الزمنية العامة",
    private: "المتابعون",
    direct: "المذكورون في المنشور فقط",
    comment: "من يرون المنشور الأصلي",
    only_me: "أنا فقط"
  },
  replies: "الردود",
  likedBy: counted("ar", {
    zero: "لا إعجابات",
    one: "إعجاب واحد",
    two: "إعجابان",
    few: "# إعجابات",
    many: "# إعجابًا",
    other: "# إعجاب"
  }),
  repostedBy: counted("ar", {
    zero: "لا إعادات نشر",
    one: "إعادة نشر واحدة",
    two: "إعادتا نشر",
    few: "# إعادات نشر",
    many: "# إعادة نشر",
    other: "# إعادة نشر"
  }),
  quote: {
    count: counted("ar", {
      zero: "لا اقتباسات",
      one: "اقتباس واحد",
      two: "اقتباسان",
      few: "# اقتباسات",
      many: "# اقتباسًا",
      other: "# اقتباس"
    }),
    link: "المنشور المقتبس",
    missing: "المنشور المقتبس غير متاح.",
    revoked: "أزال الكاتب منشوره من هذا الاقتباس.",
    muted: "اقتباس من شخص كتمته"
  },
  noReplies: "لا توجد ردود بعد",
  earlierMissing: "حُذف منشور سابق، أو لا يمكنك رؤيته.",
  beginsEarlier: "بدأت هذه المحادثة قبل ذلك. افتح المنشور الأول لقراءة ما سبقه.",
  repliesMissing: "تعرض هذه الصفحة بعض الردود فقط. افتح ردًا لقراءة الردود عليه.",
  repliesWithheld: "الردود الأخرى غير مرئية لك.",
  replyOrder: { title: "ترتيب الردود", top: "أبرز الردود", oldest: "الأقدم أولًا" },
  replyRules: {
    blocked: "لا يمكنك الرد في هذه السلسلة بسبب حظر بينك وبين كاتبها.",
    locked: "أغلق مشرفو المجموعة هذه المحادثة.",
    followers: "لا يرد في هذه المحادثة إلا متابِعو صاحبها ومن أشار إليهم.",
    mentioned: "لا يرد في هذه المحادثة إلا من أشار إليهم صاحبها.",
    nobody: "أوقف صاحب هذه المحادثة الردود عليها.",
    onlyModerators: "لا يبدأ المحادثات في هذه المجموعة إلا المشرفون.",
    isLocked: "أغلقها المشرفون",
    isHidden: "أخفاه صاحب المحادثة",
    showHidden: "عرض الردود المخفية"
  },
  moreReplies: counted("ar", {
    one: "عرض رد آخر",
    two: "عرض ردّين آخرين",
    few: "عرض # ردود أخرى",
    many: "عرض # ردًا آخر",
    other: "عرض # رد آخر"
  }),
  moreRepliesAtLeast: counted("ar", {
    one: "عرض ردود أخرى",
    two: "عرض ردّين آخرين أو أكثر",
    few: "عرض # ردود أخرى أو أكثر",
    many: "عرض # ردًا آخر أو أكثر",
    other: "عرض # رد آخر أو أكثر"
  }),
  replyCount: counted("ar", { one: "رد واحد", two: "ردّان", few: "# ردود", many: "# ردًا", other: "# رد" }),

  // Polls
  voters: counted("ar", {
    zero: "لم يصوّت أحد",
    one: "صوّت شخص واحد",
    two: "صوّت شخصان",
    few: "صوّت # أشخاص",
    many: "صوّت # شخصًا",
    other: "صوّت # شخص"
  }),
  votes: counted("ar", {
    zero: "لا أصوات",
    one: "صوت واحد",
    two: "صوتان",
    few: "# أصوات",
    many: "# صوتًا",
    other: "# صوت"
  }),
  vote: "تصويت",
  pollEnded: "النتيجة النهائية",
  pollEnds: (when) => `ينتهي ${when}`,

  // Profiles
  follow: "متابعة",
  following: "متابَع",
  unfollow: "إلغاء المتابعة",
  requested: "تم إرسال الطلب",
  followsYou: "من متابعيك",
  followers: counted("ar", {
    zero: "لا متابعين",
    one: "متابع واحد",
    two: "متابعان",
    few: "# متابعين",
    many: "# متابعًا",
    other: "# متابع"
  }),
  followingCount: counted("ar", {
    zero: "لا يتابع أي حساب",
    one: "يتابع حسابًا واحدًا",
    two: "يتابع حسابين",
    few: "يتابع # حسابات",
    many: "يتابع # حسابًا",
    other: "يتابع # حساب"
  }),
  joined: (date) => `تاريخ الانضمام: ${date}`,
  posts: "المنشورات",
  postsAndReplies: "مع الردود",
  media: "الصور",
  pinned: "منشورات مثبّتة",
  noPosts: (name) => `لا توجد منشورات من ${isolated(name)} بعد`,
  noPostsToShow: "لا توجد منشورات لعرضها",
  lockedHint: "المتابعة تتطلب الموافقة",

  // Timelines
  homeEmpty: "خطك الزمني فارغ",
  homeEmptyHint: "عند متابعة بعض الأشخاص، تظهر منشوراتهم هنا.",
  findPeople: "البحث عن أشخاص",
  writePost: "كتابة منشور",
  openPostPage: "العودة إلى المنشور",
  tagEmpty: "لم يُستخدم هذا الوسم بعد",
  publicEmpty: "لا توجد منشورات بعد",
  bookmarksEmpty: "لا توجد علامات مرجعية بعد",
  bookmarksEmptyHint: "ما يُضاف إلى العلامات المرجعية يسهل العثور عليه لاحقًا. لا يراها أحد غيرك.",
  favouritesEmpty: "لا توجد إعجابات بعد",
  popular: "الرائج الآن",
  community: "رائج في مجتمعك",
  newest: "الأحدث",
  trending: "المتداول",
  sharedLinks: "روابط متداولة",
  talking: (count) => `عدد المتحدثين: ${number(count)}`,

  // Start and about
  welcome: (title) => `مرحبًا بك في ${isolated(title)}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "يعمل هذا الخادم أيضًا مع أي تطبيق من تطبيقات Mastodon.",
  compatible: (version) => `متوافق مع واجهة Mastodon ${version} البرمجية`,
  translated: "الترجمة إلى العربية آلية.",
  rules: "القواعد",
  contact: "التواصل",

  // Search
  searchFor: "البحث عن أشخاص ومنشورات ووسوم",
  logInToSearch: "سجّل الدخول للبحث في المنشورات أيضًا",
  searchThese: "ابحث في هذه المنشورات",
  nothingFound: (text) => `لا نتائج عن «${isolated(text)}»`,
  people: "الأشخاص",
  hashtags: "الوسوم",

  group: {
    title: "المجموعات",
    open: "عرض المجموعة",
    membersOnly: "أعضاء المجموعة فقط",
    why: (name) => `إنه في المجموعة ${isolated(name)}.`
  },

  viewer,

  write: {
    open: "كتابة",
    title: "منشور جديد",
    replyTitle: (name) => `رد على ${isolated(name)}`,
    editTitle: "تعديل المنشور",
    close: "إغلاق",
    closeHint: "مسودتك محفوظة",
    placeholder: "ما الجديد؟",
    replyPlaceholder: "نص الرد",
    text: "نص المنشور",
    post: "نشر",
    schedule: "جدولة",
    save: "حفظ",
    sending: "جارٍ الإرسال",
    left: counted("ar", {
      zero: "لم يبق أي حرف",
      one: "بقي حرف واحد",
      two: "بقي حرفان",
      few: "بقيت # أحرف",
      many: "بقي # حرفًا",
      other: "بقي # حرف"
    }),
    tooLong: counted("ar", {
      one: "حرف واحد زائد",
      two: "حرفان زائدان",
      few: "# أحرف زائدة",
      many: "# حرفًا زائدًا",
      other: "# حرف زائد"
    }),
    suggestions: counted("ar", {
      zero: "لا اقتراحات",
      one: "اقتراح واحد",
      two: "اقتراحان",
      few: "# اقتراحات",
      many: "# اقتراحًا",
      other: "# اقتراح"
    }),
    draftRestored: "تمت استعادة مسودتك.",
    discard: "البدء من جديد",
    discarded: "حُذفت مسودتك",
    undo: "تراجع",
    posted: "تم النشر",
    taken: "تم التراجع عن النشر. ما زال نصك هنا.",
    saved: "تم الحفظ",
    scheduledFor: (when) => `موعد النشر: ${when}`,
    show: "عرض",
    logInFirst: "الكتابة تتطلب تسجيل الدخول",

    // What went wrong
    diskFull: "قرص الخادم ممتلئ. نصك محفوظ. حاول لاحقًا.",
    notSent: "لم يستجب الخادم. نصك محفوظ. يُرجى إعادة المحاولة.",
    offline: "لا يوجد اتصال. نصك محفوظ، ويمكنك نشره عند عودة الاتصال.",
    tooMany: "نشرت الكثير في وقت قصير. نصك محفوظ. يُرجى إعادة المحاولة بعد بضع دقائق.",
    busyUntil: (when: string) => `الخادم مشغول. نصك محفوظ. يُرجى إعادة المحاولة ${when}.`,
    tooManyUntil: (when: string) => `نشرت الكثير في وقت قصير. نصك محفوظ. يُرجى إعادة المحاولة ${when}.`,
    loggedOut: "انتهت صلاحية تسجيل دخولك. نصك محفوظ، ويمكنك المتابعة بعد تسجيل الدخول.",
    refused: (reason) => `لم يقبل الخادم هذا: ${isolated(reason)}`,
    noRoom: "لا توجد مساحة لمسودتك في هذا المتصفح. يُرجى عدم إغلاق هذه الصفحة.",
    targetGone: "المنشور المرتبط بهذه المسودة لم يعد موجودًا. يمكن إرسالها كمنشور جديد بعد التحقق ممن يمكنه رؤيته.",
    audienceWaits: "سيتاح هذا الجمهور بعد اكتمال ترقية الخادم. للنشر الآن، اختر جمهورًا آخر.",
    parentMissing: "المنشور المراد الرد عليه لم يعد موجودًا.",

    // Pictures
    addPictures: "إضافة صور",
    dropPictures: "إفلات الصور هنا",
    describe: "إضافة وصف",
    described: "موصوفة",
    pictureNumber: (position) => `(الصورة ${number(position)})`,
    pictureSettings: (position) => `وصف الصورة ${number(position)}`,
    description: "ماذا يوجد في الصورة؟",
    descriptionHint: "لمن لا يستطيع رؤيتها، وللبحث.",
    focus: "يحدد النقر الجزء الذي يبقى ظاهرًا عند قص الصورة. مفاتيح الأسهم تحرّك النقطة.",
    done: "تم",
    removePicture: (position) => `إزالة الصورة ${number(position)}`,
    moveEarlier: (position) => `تقديم الصورة ${number(position)}`,
    moveLater: (position) => `تأخير الصورة ${number(position)}`,
    sensitivePictures: "إخفاء الصور إلى حين النقر عليها",
    uploading: (name) => `جارٍ رفع ${isolated(name)}`,
    uploadFailed: (name) => `تعذّر رفع ${isolated(name)}.`,
    tooLarge: (name, limit) => `حجم ${isolated(name)} أكبر من ${isolated(limit)}.`,
    picturesMax: (count) => `الحد الأقصى لعدد الصور في المنشور: ${number(count)}.`,
    pictureGone: "بعض صور هذه المسودة لم تعد على الخادم. يُرجى إضافتها من جديد.",

    // Polls
    addPoll: "إضافة استطلاع",
    removePoll: "إزالة الاستطلاع",
    option: (position) => `الخيار ${number(position)}`,
    pollQuestion: "اكتب سؤالك في نص المنشور.",
    addOption: "إضافة خيار",
    removeOption: (position) => `إزالة الخيار ${number(position)}`,
    runs: "المدة",
    severalChoices: "خيارات متعددة",
    hiddenTotals: "إخفاء النتائج حتى النهاية",
    votesRestart: "تغيير الاستطلاع يحذف جميع الأصوات.",

    // Options
    addWarning: "إضافة تحذير من المحتوى",
    removeWarning: "إزالة التحذير من المحتوى",
    warning: "تحذير من المحتوى",
    visibility: "من يمكنه رؤيته",
    language: "اللغة",
    addTime: "النشر لاحقًا",
    removeTime: "النشر الآن بدلًا من ذلك",
    time: "الوقت",
    tooSoon: "يجب أن يكون الموعد بعد خمس دقائق من الآن على الأقل.",

    // Drafts and scheduled posts
    drafts: "المسودات",
    continue: "متابعة الكتابة",
    scheduled: "المنشورات المجدولة",
    cancel: "إلغاء",

    // The menu of a post
    edit: "تعديل",
    delete: "حذف",
    deleteQuestion: "حذف هذا المنشور؟ سيختفي لدى الجميع.",
    rewrite: "الحذف وإعادة الكتابة",
    rewriteQuestion: "حذف هذا المنشور وإعادة كتابته؟ ستُفقد الإعجابات وإعادات النشر والردود.",
    keep: "الاحتفاظ به",
    deleted: "تم الحذف",
    pin: "تثبيت في الملف الشخصي",
    unpin: "إلغاء التثبيت من الملف الشخصي",
    pinned: "تم التثبيت في ملفك الشخصي",
    unpinned: "أُلغي التثبيت",
    mute: "كتم هذه المحادثة",
    unmute: "إلغاء كتم هذه المحادثة",
    muted: "لن تصلك إشعارات من هذه المحادثة",
    unmuted: "ستصلك إشعارات هذه المحادثة من جديد",
    share: "مشاركة",
    copyLink: "نسخ الرابط",
    copied: "تم نسخ الرابط",
    why: "لماذا يظهر لي هذا؟",

    // Earlier versions
    edits: "النسخ السابقة",
    fileRemoved: "كان في هذه النسخة ملف أُزيل لاحقًا.",
    editsHint: "الكلمات المضافة تحتها خط، والكلمات المحذوفة مشطوبة.",
    empty: "بلا نص"
  },

  // Account
  signingIn: "جارٍ تسجيل دخولك",
  notSignedIn: "لم يتم تسجيل دخولك",
  notSignedInHint: "ربما انتهت صلاحية تسجيل الدخول.",
  logInFirst: "هذه الصفحة تتطلب تسجيل الدخول",
  loggedOut: (name: string) => `انتهت جلسة ${isolated(`@${name}`)}. سجّل الدخول من جديد.`,
  logOut: "تسجيل الخروج",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads,
  areas: {
    admin,
    community,
    conversations,
    emojiPicker,
    firstSteps,
    formatting,
    forYou,
    groups,
    insights,
    lists,
    log,
    mail,
    moderation,
    notified,
    operations,
    personDialogs,
    preferences,
    push,
    quotes,
    audience,
    drafts,
    reasons,
    replies,
    reports,
    sanctions,
    searchTips,
    secondFactor,
    server,
    signUp,
    transfer,
    video
  }
}

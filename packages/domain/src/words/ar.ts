/** The texts of the server's pages, mails and push messages in Arabic. */
import type { Texts } from "./en.ts"
import { isolated } from "./Languages.ts"
import { problems } from "./problems/ar.ts"

export const signUpModes = {
  question: "من يمكنه إنشاء حساب؟",
  names: {
    open: "مفتوح",
    approval: "بالموافقة",
    invitation: "بالدعوة",
    closed: "مغلق"
  },
  hints: {
    open: "يمكن لأي شخص التسجيل.",
    approval: "يراجع المشرفون كل طلب، ولا ينتظر المدعوون.",
    invitation: "من لديهم رابط دعوة فقط.",
    closed: "لا أحد، ولا حتى بدعوة."
  },
  limited: "يستبعد متغير البيئة REGISTRATIONS_OPEN الخيارين الأولين."
}

export const readers = {
  question: "من يمكنه قراءة هذا الخادم؟",
  names: { members: "الأعضاء فقط", everybody: "الجميع" },
  hints: {
    members: "لا يمكن قراءة شيء دون تسجيل الدخول. يتحول التسجيل المفتوح عندئذ إلى «بالموافقة».",
    everybody: "المنشورات والملفات الشخصية العامة متاحة للإنترنت كله ولمحركات البحث."
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions: Texts["sanctions"] = {
  kinds: {
    none: { title: "تحذير", effect: "يعمل الحساب كالمعتاد.", lifted: "سُحب التحذير" },
    sensitive: {
      title: "وُسمت الوسائط بأنها حساسة",
      effect: "تُخفى صور الحساب ومقاطعه خلف تحذير.",
      lifted: "لم تعد الوسائط موسومة بأنها حساسة"
    },
    silence: {
      title: "الحساب مقيَّد",
      effect:
        "لا يرى منشورات الحساب في الخطوط الزمنية والمحادثات والبحث إلا متابعوه. وتحتاج متابعاته الجديدة إلى موافقة.",
      lifted: "رُفع التقييد"
    },
    disable: {
      title: "الحساب مجمَّد",
      effect: "لا يمكن استخدام الحساب. ويبقى ملفه ومنشوراته ظاهرة.",
      lifted: "أُلغي تجميد الحساب"
    },
    suspend: { title: "الحساب معلَّق", effect: "لا يمكن استخدام الحساب، وملفه ومنشوراته مخفية.", lifted: "رُفع التعليق" },
    delete_statuses: {
      title: "حُذف منشور",
      effect: "حذف المشرفون أحد منشورات الحساب.",
      lifted: "حُذف منشورك عن طريق الخطأ"
    }
  },
  roles: {
    none: "لم تعد عضوًا في فريق الإدارة",
    moderator: "أصبحت مشرفًا",
    admin: "أصبحت مديرًا",
    owner: "أصبحت مالكًا لهذا الخادم"
  },
  groupDeleted: (name: string) => `حُذفت مجموعتك ${isolated(name)}`,
  renamed: (name: string) => `أصبح اسم المستخدم الخاص بك ${isolated(name)}. استخدمه لتسجيل الدخول`,
  broughtBack: (day: string) =>
    `استُعيد حسابك من نسخة احتياطية بتاريخ ${day}. تحقق من كلمة المرور ومن المحظورين ومن متابعيك`,
  appeals: { pending: "الطعن في انتظار القرار", approved: "قُبل الطعن", rejected: "رُفض الطعن" },
  title: "حالة الحساب",
  none: "لا توجد تحذيرات أو عقوبات",
  until: (time) => `حتى ${time}`,
  forGood: "بلا تاريخ انتهاء",
  ended: "انتهت",
  lifted: "رُفعت",
  rules: "القواعد المخالَفة:",
  postOf: (time: string) => `منشور بتاريخ ${time}`,
  postDeleted: "محذوف",
  attachments: (count: string) => `المرفقات: ${count}`,
  appealLabel: "لماذا ينبغي رفع هذا الإجراء؟ يمكنك الطعن مرة واحدة.",
  appeal: "إرسال الطعن"
}

export const ar: Texts = {
  logIn: "تسجيل الدخول",
  logInTo: (server) => `تسجيل الدخول إلى ${isolated(server)}`,
  name: "اسم المستخدم أو البريد الإلكتروني",
  password: "كلمة المرور",
  newHere: "أول مرة هنا؟",
  backTo: (server) => `العودة إلى ${isolated(server)}`,
  wrongPassword: "اسم المستخدم أو كلمة المرور غير صحيحة.",
  tooManyGuesses: "محاولات خاطئة كثيرة. حاول لاحقًا، أو من جهاز أو شبكة سجّلت الدخول منها من قبل.",
  outdated: "بقيت الصفحة مفتوحة مدة طويلة. حاول مرة أخرى.",
  failed: () => "تعذّر ذلك الآن. حاول لاحقًا.",
  refusals: {
    tooMany: "وصلت طلبات كثيرة جدًا من شبكتك.",
    invitationPasses: "يمكنك التسجيل فورًا برابط دعوة من فريق الإشراف.",
    busy: "الخادم مشغول أو غير متاح الآن.",
    retry: (when) => `يمكنك إعادة المحاولة ${when}.`,
    reload: "أعد حينها تحميل هذه الصفحة لإرسال النموذج مرة أخرى.",
    tooLarge: "النموذج كبير جدًا. ارجع واختصر ما أدخلته.",
    damaged: "لم يصل النموذج كاملًا. ارجع وأرسله مرة أخرى.",
    staffOnly: "لا يمكن تسجيل الدخول إلى هذا الخادم إلا لفريق الإدارة.",
    noAccess: "لا يمكن الوصول إلى هذا الخادم من شبكتك. استخدم شبكة أخرى، أو اسأل القائمين عليه."
  },
  unreachable: {
    other: "جزء من هذا الخادم لازم لهذه العملية غير متاح الآن. حاول مرة أخرى بعد بضع دقائق.",
    noAccount: "جزء من هذا الخادم يتحقق من تسجيلك غير متاح الآن. لم يُنشأ أي حساب. حاول مرة أخرى بعد بضع دقائق.",
    maybeAccount:
      "توقف جزء من هذا الخادم عن الاستجابة أثناء تسجيلك. قد يكون حسابك موجودًا بالفعل: حاول تسجيل الدخول أولًا بعد بضع دقائق."
  },

  signUp: "إنشاء حساب",
  join: (server) => `الانضمام إلى ${isolated(server)}`,
  username: "اسم المستخدم",
  usernameHint: "أحرف لاتينية وأرقام وشرطات سفلية. لا يمكن تغييره لاحقًا.",
  email: "البريد الإلكتروني",
  passwordHint: (min) => `${min} أحرف على الأقل. بضع كلمات عشوائية يسهل تذكرها ويصعب تخمينها.`,
  agreement: "سأعامل الآخرين باحترام",
  create: "إنشاء الحساب",
  haveAccount: "لديك حساب؟",
  closed: (server) => `لا يقبل ${isolated(server)} حسابات جديدة`,
  closedHint: "إنشاء الحسابات متاح حاليًا لمشغّلي هذا الخادم فقط.",

  blank: "هذا الحقل مطلوب.",
  taken: "مستخدم بالفعل.",
  reserved: "هذا الاسم محجوز.",
  notAccepted: "الموافقة مطلوبة.",
  tooShort: (min) => `الحد الأدنى لعدد الأحرف هو ${min}.`,
  tooLong: (max) => `الحد الأقصى لعدد الأحرف هو ${max}.`,
  badUsername: "يُسمح بالأحرف اللاتينية والأرقام والشرطات السفلية فقط.",
  badEmail: "عنوان البريد الإلكتروني غير صالح.",
  badPassword: "كلمة المرور هذه سهلة التخمين: فهي شائعة أو تكاد تكون مجرد اسم.",

  forgot: "هل نسيت كلمة المرور؟",
  askOperators: (server) =>
    `يمكن لمشغّلي ${isolated(server)} إعطاؤك رابطًا لاختيار كلمة جديدة. راسلهم واذكر اسم المستخدم:`,
  forgotHint: "سنرسل إليك رابطًا لاختيار كلمة جديدة.",
  sendLink: "إرسال الرابط",
  tooManyMails: "أرسلنا عدة رسائل بالفعل. تحقق من البريد غير المرغوب فيه، أو حاول بعد ساعة.",
  sent: "تحقق من بريدك",
  sentHint: "إن وُجد حساب بهذا الاسم أو العنوان، فسيصل رابط إلى بريده الإلكتروني. الرابط صالح لمدة ساعة.",
  nothingThere: "لم يصل شيء بعد دقائق؟ تحقق من البريد غير المرغوب فيه.",
  tryAnother: "تجربة عنوان آخر",
  reset: "اختيار كلمة مرور جديدة",
  resetHint: (account) => `لحسابك ${isolated(account)}. سيُسجَّل الخروج من كل التطبيقات والمتصفحات التي تستخدمه.`,
  newPassword: "كلمة المرور الجديدة",
  save: "حفظ",
  expired: "هذا الرابط لم يعد صالحًا",
  expiredHint: "يعمل كل رابط مرة واحدة، ولمدة ساعة فقط.",
  askAgain: "طلب رابط جديد",
  saved: "حُفظت كلمة المرور الجديدة",
  savedHint: "يمكنك الآن تسجيل الدخول بها في تطبيقك.",

  consent: {
    asks: (app) => `يطلب ${app} استخدام حسابك.`,
    question: (app) => `هل تسمح لـ ${app} باستخدام حسابك؟`,
    unnamed: "تطبيق بلا اسم",
    loggedInAs: (account) => `سجّلت الدخول باسم ${account}.`,
    otherAccount: "استخدام حساب آخر",
    goesTo: (place) => `الجهة التي ستحصل على الوصول: ${place}.`,
    website: (host) => `الموقع ${host}`,
    app: (scheme) => `التطبيق الذي يفتح روابط ${scheme} على هذا الجهاز`,
    program: (computer) => `برنامج على ${computer}`,
    thisComputer: "هذا الحاسوب",
    person: (you) => `${you}، في صورة رمز تنسخه`,
    you: "أنت",
    cautions: {
      website: "تختار التطبيقات أسماءها بنفسها. لا تتابع إلا إذا كنت تعرف هذا العنوان وتثق به.",
      app: "تختار التطبيقات أسماءها بنفسها. لا تتابع إلا إذا بدأت هذه الخطوة للتو من تطبيق تثق به.",
      computer: "تختار التطبيقات أسماءها بنفسها. لا تتابع إلا إذا بدأت هذه الخطوة للتو من برنامج تثق به.",
      person: "يستطيع كل من يملك الرمز استخدام حسابك. لا تُدخله إلا في تطبيق تثق به، ولا ترسله إلى أحد."
    },
    able: "سيتمكن التطبيق من:",
    scopes: {
      "profile": "رؤية اسمك وصورتك",
      "read": "رؤية كل ما يمكنك رؤيته",
      "write": "النشر والتعديل والحذف باسمك",
      "follow": "تغيير من تتابعهم وتحظرهم وتكتمهم",
      "push": "تلقي إشعاراتك",
      "admin:read": "رؤية ما يراه المشرفون",
      "admin:write": "التصرف بصلاحيات المشرفين"
    },
    see: (what) => `قراءة: ${what}`,
    change: (what) => `تغيير: ${what}`,
    moderation: (what) => `الإشراف – ${what}`,
    allow: "السماح",
    deny: "رفض",
    code: "رمز التفويض",
    copyCode: (app) => `انسخ هذا الرمز إلى ${app}`,
    codeHint: "يعمل مرة واحدة وتنتهي صلاحيته بعد دقائق. لا تشاركه مع أحد.",
    denied: "تم الرفض",
    deniedHint: (app) => `لم يحصل ${app} على حق الوصول إلى حسابك. يمكنك إغلاق هذه الصفحة.`,
    stale: "انتهت صلاحية هذه الصفحة",
    startAgain: "البدء من جديد",
    staleHint: "إذا عدت إلى هنا، فقد تكون ملفات تعريف الارتباط معطّلة في هذا المتصفح.",
    refused: "هذا الطلب غير صالح",
    refusedHint: "أخطأ التطبيق الذي أرسلك إلى هنا. حاول البدء من جديد من التطبيق.",
    goBack: "رجوع",
    goBackTo: (place) => `(${place})`
  },

  steps: {
    secondStep: "أكِّد هويتك",
    code: "الرمز",
    codeHint: "الأرقام الستة في تطبيق المصادقة، أو رمز استرداد.",
    recoveryCode: "رمز الاسترداد",
    recoveryHint: "إن لم يكن مفتاح المرور معك. يعمل كل رمز مرة واحدة.",
    wrongCode: "هذا الرمز غير صحيح أو سبق استخدامه.",
    tooManyCodes: "رموز خاطئة كثيرة. حاول لاحقًا، أو استخدم مفتاح مرور أو رمز استرداد.",
    lostAll: (server) => `هل فقدتها كلها؟ يستطيع القائمون على ${server} إعادة ضبطها.`,
    withPasskey: "الدخول بمفتاح مرور",
    usePasskey: "استخدام مفتاح مرور",
    noPasskey: "لم يُستخدم أي مفتاح مرور. حاول مجددًا.",
    wrongPasskey: "مفتاح المرور هذا غير صالح هنا.",
    passkeysUnsupported: "تحتاج مفاتيح المرور إلى متصفح يدعمها مع تفعيل JavaScript.",
    withProvider: (provider) => `الدخول عبر ${provider}`,
    isNew: (provider) => `أكّد ${provider} هويتك. اختر الاسم الذي سيراه الآخرون هنا.`,
    linkInstead: (provider) => `ادخل بكلمة مروره، ثم اربط ${provider} من الإعدادات.`,
    addressRefused: (address, problem) => `لا يمكن استخدام عنوانك ${address}. ${problem}`,
    linkedToOther: (provider) => `حساب ${provider} هذا مرتبط بحساب آخر هنا.`,
    notYours: (provider) => `حساب ${provider} هذا ليس المرتبط بحسابك هنا.`,
    cancelled: (provider) =>
      `أُلغي تسجيل الدخول لدى ${provider}، أو أن ${provider} لا يمنحك الوصول. حاول مجددًا، أو اسأل من يديرون حسابك لدى ${provider}.`,
    providerFailed: (provider) =>
      `لم يستجب ${provider} أو لم يقبل هذا الخادم. حاول مجددًا بعد دقائق. إن استمر ذلك فأخبر من يديرون هذا الخادم: السبب مذكور في سجلّهم.`,
    notAskedAgain: (provider) =>
      `لم يطلب منك ${provider} تسجيل الدخول من جديد. سجّل الخروج من ${provider} ثم حاول مجددًا.`,
    useOtherIdentity: (provider) => `سجّل الخروج من ${provider} وحاول بحساب آخر.`,
    withoutPassword: (link) => `إن لم تكن للحساب كلمة مرور، فاختر أولًا «${link}» في صفحة تسجيل الدخول.`,
    addressTaken: (address, provider) =>
      `لا يمكن استخدام عنوانك ${address} لحساب جديد لأن حسابًا هنا يستخدمه. سجّل الدخول إليه بكلمة مروره، ثم اربط ${provider} من الإعدادات.`,
    askStaff: (contact) => `للمساعدة راسل ${contact}.`,
    mayNotJoin: "لا يمكنك إنشاء حساب هنا.",
    noProvider: "لا يوفّر هذا الخادم تسجيل الدخول الموحّد. ادخل بكلمة مرورك، أو اختر واحدة عبر الرابط في صفحة الدخول.",
    tryAgain: "حاول مجددًا",
    stopped: "لم ينجح ذلك",
    expired: "انتهت صلاحية هذا الدخول أو بدأ في متصفح آخر. ابدأ من جديد."
  },

  requiredSignOn: {
    refused: "يشترط هذا الخادم الدخول الموحّد. ادخل عبر مزوّده.",
    linkFirst: "يشترط هذا الخادم الدخول الموحّد. اربط حسابك أولًا، وسيُطلب منك ذلك عند دخولك التالي.",
    notLinked: (provider) => `هل لديك حساب هنا لم يُربط بـ ${provider} بعد؟`,
    openFold: (fold) => `لربط حسابك، افتح «${fold}» في صفحة الدخول.`,
    onceMore: "ادخل كما اعتدت للمرة الأخيرة، ثم اربط حسابك.",
    link: (provider) => `ربط ${provider}`,
    linkMeaning: (provider, account) =>
      `يشترط هذا الخادم الآن ${provider}. ادخل هناك لربطه بحسابك ${account}. بعد ذلك تدخل بهذه الطريقة فقط.`,
    signUp: (provider) => `تحصل على حساب هنا بالدخول عبر ${provider}.`,
    noNewPassword: (provider) => `إذا كان حسابك مربوطًا بـ ${provider} فادخل من هناك، إذ لن تصلك رسالة.`
  },

  joining: {
    invited: "لقد تلقيت دعوة.",
    invitedBy: (name) => `تلقيت دعوة من ${isolated(name)}.`,
    willJoin: (groups) => `ستنضم إلى ${groups}.`,
    yourName: (name) => `سيظهر في ملفك الشخصي الاسم ${isolated(name)}. يمكنك تغييره لاحقًا.`,
    logInToJoin: "سجّل الدخول للانضمام",
    noAccountsByLink: "هذا الرابط لا ينشئ حسابات. إن لم يكن لديك حساب، فاسأل القائمين على هذا الخادم.",
    followInviter: (name) => `متابعة ${isolated(name)}`,
    byApproval: "يراجع مشرف كل حساب جديد قبل استخدامه.",
    reason: "لماذا تريد الانضمام؟",
    rules: "القواعد",
    terms: "شروط الخدمة",
    privacy: "سياسة الخصوصية",
    agreement: "قرأت ما سبق وأوافق عليه",
    byInvitation: "تحتاج إلى دعوة",
    badInvitation: "لم تعد هذه الدعوة صالحة",
    askForInvitation: "اطلب رابط دعوة من أحد الأعضاء أو من القائمين على هذا الخادم.",
    blockedNetwork: "لا يمكنك التسجيل من هذه الشبكة",
    blockedNetworkHint: "حظرها القائمون على هذا الخادم.",
    blockedEmail: "لا يمكن استخدام هذا العنوان هنا.",
    sentTo: (email) => `أرسلنا رابطًا إلى ${email}. افتحه لتأكيد عنوانك.`,
    sendAgain: "أعد إرسال الرابط",
    confirm: "أكّد عنوان بريدك الإلكتروني",
    confirmButton: "تأكيد",
    pending: "حسابك في انتظار الموافقة",
    pendingHint: "يمكنك تسجيل الدخول بعد موافقة أحد المشرفين. حاول لاحقًا.",
    pendingMailHint: "سنرسل إليك رسالة عندما يتخذ أحد المشرفين قرارًا.",
    proceed: "متابعة",
    ready: "حسابك جاهز",
    changed: "تم تغيير عنوان بريدك الإلكتروني",
    taken: "يستخدم حساب آخر هذا العنوان",
    expiredHint: "استُخدم من قبل أو مضى عليه أكثر من يوم. سجّل الدخول للمتابعة."
  },

  setup: {
    title: "إعداد خادمك",
    intro: "سيصبح الخادم ملكًا لك. يمكنك تغيير بياناته لاحقًا في الإعدادات.",
    account: "حسابك",
    useAccount: "استخدام حساب موجود",
    createAccount: "إنشاء حساب جديد",
    server: "خادمك",
    labels: { title: "اسم الخادم", description: "الوصف", contactEmail: "بريد التواصل" },
    hints: {
      title: "يظهر في كل صفحة وفي التطبيقات.",
      description: "جملة أو جملتان. يراهما الزوار والتطبيقات.",
      contactEmail: "يمكن للجميع رؤية عنوان البريد هذا."
    },
    fixed: (variable) => `يحدّد متغير البيئة ${variable} هذه القيمة.`,
    finish: "إنهاء الإعداد",
    chooseReaders: "اختر من يمكنه قراءة هذا الخادم.",
    chooseMode: "اختر من يمكنه إنشاء حساب.",
    busy: "هناك إعداد آخر جارٍ. يُرجى المحاولة بعد لحظات.",
    elsewhere: "هذا الحساب تابع لمركز بيانات آخر. يلزم تشغيل الأمر «rookery accounts role NAME owner» هناك.",
    expiredHint: "يعمل رابط الإعداد مرة واحدة ولمدة 24 ساعة. ما دام الخادم بلا مالك، فإنه يعرض رابطًا جديدًا عند تشغيله.",
    done: "خادمك جاهز",
    doneHint: "يمكنك تسجيل الدخول بأي تطبيق ماستودون على هذا العنوان:"
  },

  documents: {
    privacy: "سياسة الخصوصية",
    terms: "شروط الخدمة",
    from: (date) => `سارية اعتبارًا من ${date}`,
    versions: "كل الإصدارات",
    missing: "لم ينشر هذا الخادم مستندًا كهذا."
  },

  sanctions,
  signUpModes,
  readers,

  accountStatus: {
    logOut: "تسجيل الخروج",
    logInFirst: "سجّل الدخول بتطبيقك في هذا المتصفح، ثم افتح هذه الصفحة من جديد.",
    mailIntro: (name) => `اتخذ المشرفون قرارًا بشأن حسابك @${name}.`,
    mailIntroOfGroup: (name) => `اتخذ المشرفون قرارًا بشأن مجموعتك @${name}.`,
    othersApply: "ما زالت عقوبات أخرى سارية.",
    postStaysDeleted: "لا يمكن استعادة المنشور، لكن يمكنك نشره من جديد.",
    appealWaits: (name) => `طعن @${name} في قرار. ما دام هذا الطعن ينتظر، لن تصلك رسالة عن طعون أخرى لمدة يوم.`,
    mailLink: "التفاصيل والطعن:"
  },

  push: {
    favourite: (name) => `إعجاب بمنشورك من ${name}`,
    important: (name) => `منشور مهم من ${name}`,
    reaction: (name, emoji) => `تفاعل ${emoji} على منشورك من ${name}`,
    reblog: (name) => `إعادة نشر لمنشورك من ${name}`,
    follow: (name) => `متابعة جديدة من ${name}`,
    follow_request: (name) => `طلب متابعة من ${name}`,
    mention: (name) => `إشارة إليك من ${name}`,
    reply: (name) => `رد عليك من ${name}`,
    update: (name) => `تعديل من ${name} على منشور أعدت نشره`,
    status: (name) => `منشور جديد من ${name}`,
    poll: "انتهى استطلاع",
    "admin.report": "بلاغ جديد",
    "admin.appeal": "طعن جديد",
    "admin.sign_up": (name) => `تسجيل جديد: ${name}`,
    moderation_warning: "رسالة من المشرفين",
    quote: (name) => `اقتباس لمنشورك من ${name}`,
    quoted_update: (name) => `تعديل من ${name} على منشور اقتبسته`,
    "group.invitation": (name, group) => `دعوة من ${name} إلى ${isolated(group)}`,
    "group.request": (name, group) => `طلب من ${name} للانضمام إلى ${isolated(group)}`,
    "group.approval": (name) => `تم قبول طلب انضمامك إلى ${name}`,
    "group.owner": (name) => `أصبحت مالكًا لمجموعة ${name}`,
    "group.moderator": (name) => `أصبحت مشرفًا في ${name}`,
    "group.removal": (name) => `تمت إزالتك من ${name}`,
    "group.post_removal": (name) => `حذف أحد المشرفين منشورك في ${name}`,
    "report.decision": "بتّ أحد المشرفين في بلاغك",
    "review.pending": "منشورك بانتظار موافقة مشرف",
    "review.approval": "وافق مشرف على منشورك",
    "review.rejection": "رفض مشرف منشورك",
    "scheduled_status.failure": "لم يُنشر منشورك",
    "app.message": (name) => `إشعار من ${name}`
  },

  activityMail: {
    unreadHeading: "جديد لك",
    message: (name) => `أرسل إليك ${isolated(name)} رسالة`,
    andMore: (first, count) => `${first}، وإشعارات أخرى: ${count}`,
    more: (count) => `إشعارات أخرى: ${count}`,
    digestSubject: (server) => `ما فاتك على ${isolated(server)}`,
    digestHeading: "أثناء غيابك",
    unread: (count) => `إشعارات غير مقروءة: ${count}`,
    filtered: (filter) => `مُصفّى: ${isolated(filter)}`,
    warning: (text) => `تحذير من المحتوى: ${isolated(text)}`,
    attachments: (count) => `المرفقات: ${count}`,
    poll: "استطلاع",
    open: "فتح",
    quote: "يقتبس منشورًا",
    inGroup: (group) => `في ${isolated(group)}`,
    seeAll: "عرض الكل",
    why: (server, username) => `هذه الرسالة تخص حسابك ${isolated(username)} على ${isolated(server)}.`,
    settings: "إعدادات البريد الإلكتروني",
    unsubscribe: "إلغاء الاشتراك",
    unsubscribed: "أُلغي اشتراكك",
    confirm: {
      notifications: (username) =>
        `هل تريد إيقاف رسائل البريد عن الإشارات والرسائل وطلبات المتابعة والمجموعات للحساب ${isolated(username)}؟`,
      digest: (username) => `هل تريد إيقاف الملخص للحساب ${isolated(username)}؟`
    },
    ended: {
      notifications: (username) =>
        `لن يتلقى الحساب ${isolated(username)} بريدًا عن الإشارات والرسائل وطلبات المتابعة والمجموعات بعد الآن.`,
      digest: (username) => `لن يتلقى الحساب ${isolated(username)} ملخصات بعد الآن.`
    },
    badLink: "هذا الرابط لا يعمل",
    badLinkHint: "قد يكون ناقصًا. يمكنك أيضًا إيقاف رسائل البريد من إعداداتك."
  },

  demo: {
    sample: "هذه نسخة تجريبية. كل الأشخاص والمنشورات بيانات نموذجية.",
    member: "جرّب بصفتك عضوًا",
    owner: "جرّب بصفتك المالك"
  },

  otherWays: {
    title: "طرق أخرى للدخول إلى حسابك",
    hint: "تعمل هذه الطرق دون كلمة المرور، ولذلك ستُنهى. ألغِ تحديد ما تعرفه وتريد الإبقاء عليه.",
    end: (way) => `إنهاء: ${way}`,
    sso: (name, date) => `الدخول عبر ${name}، رُبط في ${date}`,
    passkey: (name, date) => `مفتاح المرور «${name}»، أُضيف في ${date}`,
    totp: (date) => `تطبيق المصادقة، أُضيف في ${date}`,
    recovery: (count) => `رموز الاسترداد: ${count}`,
    lastFactor: "إن لم يبقَ عامل ثانٍ آخر، يبقى مفتاح المرور المُنهى خطوةً ثانية بعد كلمة مرورك.",
    secondStep: "سيُطلب منك أحد هذه بعد كلمة المرور:",
    notMine: (contact) => `يمكنك إزالتها من الإعدادات. إن لم تكن لك فراسل ${contact}.`,
    remain: "ما زالت هذه تعمل دون كلمة المرور. يمكنك إزالتها من الإعدادات."
  },

  leaving: {
    data: "بياناتك",
    download: "تنزيل بياناتي",
    tooManyLinks: "طلبت بياناتك مرات كثيرة. حاول غدًا.",
    remove: "حذف الحساب",
    meaning:
      "تُحذف منشوراتك وصورك ومتابعاتك وإعجاباتك ورسائلك نهائيًا، وتنتهي الطعون. ولن يمكن التسجيل هنا مجددًا باسمك ولا بعنوان بريدك.",
    confirmWith: (provider) => `التأكيد عبر ${provider}`,
    needsPassword: "ليست لحسابك كلمة مرور. اختر واحدة أولًا:",
    unconfirmed: "أكّد أولًا أنك صاحب الحساب.",
    wrongPassword: "كلمة المرور غير صحيحة.",
    confirm: "حذف نهائي",
    done: "حُذف حسابك."
  },

  accessChanges: {
    "totp-added": "أُضيف تطبيق مصادقة.",
    "totp-removed": "أُزيل تطبيق المصادقة.",
    "passkey-added": "أُضيف مفتاح مرور.",
    "passkey-removed": "أُزيل مفتاح مرور.",
    "passkey-limited": "أصبح أحد مفاتيح المرور يعمل مع كلمة المرور فقط.",
    "sso-added": "رُبطت هوية لتسجيل الدخول الموحّد.",
    "sso-removed": "فُكّ ربط هوية تسجيل الدخول الموحّد.",
    "recovery-codes-replaced": "أُنشئت رموز استرداد جديدة، ولم تعد السابقة تعمل.",
    "recovery-code-used": "استُخدم رمز استرداد لتسجيل الدخول.",
    renamed:
      "غيّر من يديرون الخادم اسم المستخدم الخاص بك إلى الاسم المذكور أعلاه. سجّل الدخول به أو بعنوان بريدك الإلكتروني.",
    "factors-reset":
      "أزال من يديرون الخادم تطبيق المصادقة ومفاتيح المرور ورموز الاسترداد. وسُجّل الخروج من كل التطبيقات والمتصفحات."
  },

  invitationMail: {
    subject: ({ server }) => `دعوتك إلى ${isolated(server)}`,
    body: (
      { groups, inviter, link, server, username },
      until
    ) => `${username === "" ? "مرحبًا" : `مرحبًا ${isolated(username)}`}،

${
  inviter
    ? `تلقيت دعوة من ${isolated(inviter)} للانضمام إلى ${isolated(server)}.`
    : `أنت مدعو للانضمام إلى ${isolated(server)}.`
}${groups ? ` ستنضم إلى ${isolated(groups)}.` : ""}

أنشئ حسابك بهذا الرابط:

${link}

الرابط لك وحدك، ويعمل مرة واحدة حتى ${isolated(until)}. إن لم ترغب في الانضمام فتجاهل هذه الرسالة.`
  },
  accessMail: {
    subject: ({ server }) => `تغيّرت طريقة دخولك إلى ${server}`,
    body: ({ link, server, username }, change) => `مرحبًا ${username}،

تغيّرت طرق الدخول إلى حسابك على ${server}:

${change}

إن لم تكن تتوقع ذلك، فاختر كلمة مرور جديدة الآن. ويمكنك هناك إنهاء طرق الدخول الأخرى:

${link}`
  },

  testMail: {
    subject: (server) => `رسالة تجريبية من ${isolated(server)}`,
    body: (server) => `هذه رسالة تجريبية من ${isolated(server)}. خادم البريد يعمل.`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }) => `تغيّر تسجيل الدخول الموحّد على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

لم يعد ${server} يوفّر تسجيل الدخول الموحّد المرتبط بحسابك. إن لم تكن لديك كلمة مرور أو مفتاح مرور، فاختر كلمة مرور هنا:

${link}`
    },
    recovery: {
      subject: ({ server }) => `اختر كلمة مرور جديدة لحسابك على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

طلب أحدهم كلمة مرور جديدة لحسابك على ${server}. إن كنت صاحب الطلب، فافتح هذا الرابط:

${link}

يعمل الرابط مرة واحدة خلال الساعة القادمة. إن لم تكن صاحب الطلب، فلا داعي لفعل شيء: ستبقى كلمة مرورك كما هي.`
    },
    "staff-recovery": {
      subject: ({ server }) => `اختر كلمة مرور جديدة في ${isolated(server)}`,
      body: ({ link, server, username }) => `مرحبًا ${isolated(username)}،

طلب أحد مديري ${isolated(server)} إرسال هذا الرابط إليك لتختار كلمة مرور جديدة:

${link}

يعمل مرة واحدة خلال الساعة القادمة. لا تعطه لأحد، ولا حتى لمدير، فهو يفتح حسابك. إن لم تحتج إليه فستبقى كلمة مرورك كما هي.`
    },
    "webhook-off": {
      subject: ({ server }) => `تم إيقاف خطاف ويب في ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

ردّ مستقبِل أحد خطافات الويب في ${server} بـ «410 Gone»، فتم إيقاف الخطاف. لن تصله أي أحداث حتى تعيد تشغيله:

${link}`
    },
    "password-changed": {
      subject: ({ server }) => `تغيّرت كلمة مرورك على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

أصبحت لحسابك على ${server} كلمة مرور جديدة. وسُجّل الخروج من التطبيقات والمتصفحات الأخرى.

إن لم تكن أنت من غيّرها، فاختر كلمة مرور أخرى الآن:

${link}`
    },
    "confirm-address": {
      subject: ({ server }) => `أكّد عنوانك على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

أُدخل هذا العنوان لحسابك على ${server}. إن لم تكن أنت، فتجاهل هذه الرسالة. لتأكيده افتح هذا الرابط خلال يوم:

${link}`
    },
    "address-changes": {
      subject: ({ server }) => `يجري تغيير عنوانك على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

أدخل أحدهم عنوان بريد جديدًا لحسابك على ${server}. إن لم تكن أنت، فغيّر كلمة مرورك الآن وراسل:

${link}`
    },
    approved: {
      subject: ({ server }) => `مرحبًا بك في ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

تمت الموافقة على حسابك في ${server}. يمكنك تسجيل الدخول الآن:

${link}`
    },
    rejected: {
      subject: ({ server }) => `طلب انضمامك إلى ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

لم يقبل مشرفو ${server} طلبك، وسيُحذف حسابك. إن كانت لديك أسئلة فراسل:

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }) => `موجة تسجيلات على ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

سجّل عدد غير معتاد من الأشخاص في ${server}. قد تكون حسابات مزعجة، لذا تحتاج التسجيلات المماثلة إلى موافقة لبضع ساعات. يُرجى مراجعة الحسابات الجديدة:

${link}`
    },
    "applications-wait": {
      subject: ({ server }) => `يريد أحدهم الانضمام إلى ${server}`,
      body: ({ link, server, username }) => `مرحبًا ${username}،

حساب جديد على ${server} ينتظر الموافقة. لن تصلك رسالة أخرى حتى تفرغ قائمة الانتظار.

${link}`
    }
  }
}

import type { Words } from "./en.ts"

/** Keeps a name in another script from changing the order of the sentence. */
const isolated = (name: string): string => `\u2068${name}\u2069`

export const ar: Words = {
  language: { code: "ar", direction: "rtl" },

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
  askOperators: (server) => `يمكن لمشغّلي ${isolated(server)} إعطاؤك رابطًا لاختيار كلمة جديدة. راسلهم واذكر اسم المستخدم:`,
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
  savedHint: "يمكنك الآن تسجيل الدخول بها في تطبيقك."
}

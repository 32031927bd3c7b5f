/** Texts of the pages for second factors, passkeys and single sign-on. */
import type { Texts } from "./en.ts"

export const ar: Texts = {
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
  stopped: "لم ينجح ذلك",
  expired: "انتهت صلاحية هذا الدخول أو بدأ في متصفح آخر. ابدأ من جديد."
}

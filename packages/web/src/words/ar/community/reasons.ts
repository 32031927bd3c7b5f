/** Why a post is shown. */
import type { AreaTexts } from "../../en.ts"
import { isolated } from "../../Grammar.ts"

export const reasons: AreaTexts["reasons"] = {
  whyOwn: "هذا منشورك.",
  whyFollow: (name) => `${isolated(name)} ضمن متابعاتك.`,
  whyRepost: (name) => `إعادة نشر من ${isolated(name)}، ضمن متابعاتك.`,
  whyOwnRepost: "أعدت نشره.",
  whyFeed: (name) => `الخلاصة ${isolated(name)} ضمن متابعاتك.`,
  whyTag: (tag) => `الوسم ${isolated(`#${tag}`)} ضمن متابعاتك.`,
  whyTagPage: (tag) => `يحمل الوسم ${isolated(`#${tag}`)}.`,
  whyList: (name) => `${isolated(name)} ضمن هذه القائمة.`,
  whyPublic: "تعرض هذه الصفحة أحدث المنشورات العامة من الجميع.",
  whyPopular: "يتحدث عنه كثيرون الآن.",
  whyCommunity: "رائج بين أشخاص متابعاتهم قريبة من متابعاتك.",
  whySearch: "يطابق بحثك.",
  whyBookmark: "ضمن علاماتك المرجعية.",
  whyLike: "ضمن إعجاباتك.",
  whyProfile: (name) => `فتحت الملف الشخصي: ${isolated(name)}.`,
  whyThread: "ينتمي إلى المحادثة التي فتحتها.",
  whyUnknown: "موجود في الصفحة التي فتحتها."
}

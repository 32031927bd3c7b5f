/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
import { counted, isolated } from "../../Grammar.ts"

const days = counted("ar", { many: "# يومًا", other: "# يوم" })

export const personDialogs = {
  muteHint: (name: string) => `لن تظهر لك منشورات ${isolated(name)}. لن يُرسل أي إعلام بذلك.`,
  muteFor: "ما المدة؟",
  muteTimes: { 0: "إلى أن ألغيه", 3600: "ساعة واحدة", 86400: "يوم واحد", 604800: "أسبوع واحد", 2592000: days(30) },
  muteNotifications: "إخفاء الإشعارات أيضًا",
  blockHint: (name: string) =>
    `لن يعود بإمكان ${isolated(name)} متابعتك أو مراسلتك، ولا قراءة منشوراتك بعد تسجيل الدخول. ولن يرى أي منكما الآخر.`,
  blockGroupHint: (name: string) =>
    `ستنتهي عضويتك في ${isolated(name)} إن وُجدت. لن تظهر لك منشورات المجموعة، ولن تصلك دعواتها.`,
  noteHint: "لا يراها أحد غيرك.",

  reportWhy: "ما المشكلة؟",
  reportReasons: { spam: "محتوى مزعج", legal: "محتوى مخالف للقانون", other: "شيء آخر" },
  reportReasonHints: {
    spam: "إعلانات أو حسابات مزيفة أو ردود متكررة",
    legal: "ما يبدو لك مخالفًا للقانون",
    other: "إهانات أو تهديدات أو أي شيء ينبغي أن يراه المشرفون"
  },
  reportPosts: "أي المنشورات تُظهر ذلك؟",
  reportPostsHint: "يمكنك اختيار أي عدد منها، أو عدم اختيار أي منها.",
  reportComment: "ما الذي ينبغي أن يعرفه المشرفون؟",
  reportSend: "إرسال البلاغ",
  reportNext: "التالي",
  reportSent: "شكرًا لك. سينظر أحد المشرفين في البلاغ.",
  reportAfter: (name: string) => `إلى ذلك الحين، يمكنك كتم أو حظر ${isolated(name)}.`
}

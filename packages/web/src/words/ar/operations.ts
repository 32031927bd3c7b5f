/** Texts of the page with live figures, for operators. */
import type { AreaTexts } from "../en.ts"
import { isolated, withRegion } from "../Grammar.ts"

const most = new Intl.NumberFormat(withRegion("ar"), { style: "percent" }).format(0.99)

export const operations: AreaTexts["operations"] = {
  title: "حالة الخادم",
  hint: "أرقام العملية التي أجابت، كل ثانيتين. تتوفر في Prometheus جميع مقاييس العمليات كلها.",
  since: (when) => `بدء التشغيل: ${when}`,
  away: (names) => `لا جواب من ${isolated(names)}`,
  requests: "الطلبات في الثانية",
  failed: "الطلبات الفاشلة في الثانية",
  refused: "المرفوض بسبب الحدود في الثانية",
  answers: `زمن الإجابة عن ${most} من الطلبات`,
  streams: "البث المفتوح",
  events: "الأحداث المباشرة في الثانية",
  busy: "الانشغال",
  memory: "الذاكرة",
  heap: "منها للكائنات",
  published: "المنشورات في الثانية",
  deliveries: "عمليات التسليم في الثانية",
  fanout: `زمن تسليم ${most} من المنشورات`,
  waiting: "المهام المنتظرة",
  oldest: "انتظار أقدم مهمة"
}

/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import type { cluster as english } from "../../en/admin/cluster.ts"
import { counted, type WordsOf } from "../../Grammar.ts"

export const cluster: WordsOf<typeof english> = {
  allWell: "كل شيء يعمل. لا حاجة إلى أي إجراء.",
  moreAdvice: (count) => `إجراءات أخرى: ${count}`,
  stale: (time) => `الخادم لا يستجيب. هذه الصورة من الساعة ${time}.`,
  updated: (time) => `آخر تحديث ${time}`,
  advice: {
    restore_server: (name) => `أعد تشغيل ${name}: إنه لا يستجيب.`,
    start_runner: "شغّل مشغّلًا: لا يعمل أي مشغّل.",
    check_process: (address) => `افحص ${address}: إنه متجمد أو منقطع. أعد تشغيله إن استمر ذلك.`,
    restore_link: (cell) => `أصلح الوصلة مع ${cell}. تنتظر التغييرات حتى تعود.`,
    replace_process: (address) => `استبدل ${address}: لقد توقف فجأة.`,
    use_more_cores: "استخدم أنوية أكثر: شغّل Rookery مع \u2066--fronts 2\u2069.",
    add_runner: "أضف مشغّلًا. تنتقل إليه الأجزاء خلال ثوانٍ.",
    add_front: "أضف واجهة: الواجهات الحالية مشغولة جدًا.",
    raise_entities: "ارفع RESIDENT_ENTITIES_MAX أو أضف مشغّلًا: الفاعلون يرفضون الرسائل.",
    raise_timelines: "ارفع RESIDENT_TIMELINES_MAX أو أضف مشغّلًا: الذاكرة لا تتسع للخطوط الزمنية.",
    raise_graph: "ارفع GRAPH_MEGABYTES_MAX: الذاكرة لا تتسع للمتابعات.",
    raise_pool: "ارفع DATABASE_POOL_MAX إن كان لدى Postgres فائض في المعالج. وإلا فامنحه جهازًا أكبر أو أضف خلية.",
    add_shards: "استخدم أجزاء أكثر: ينبغي أن يكون لكل مشغّل أربعة على الأقل.",
    upgrade_process: (address) => `افحص ${address}: إنه لا يرسل بياناته. ربما يعمل بإصدار أقدم أو تجمد.`,
    check_cell: (cell) => `افحص واجهات ${cell}: الخلية لا تستجيب.`,
    upgrade_cell: (cell) => `افحص ${cell}: تعمل بإصدار أقدم أو ليست لها واجهة.`
  },
  states: {
    healthy: "سليم",
    starting: "قيد البدء",
    draining: "قيد التفريغ",
    attention: "يحتاج إلى انتباه",
    not_reporting: "لا يرسل بيانات",
    silent: "لا يستجيب",
    gone: "متوقف"
  },
  cells: "الخلايا",
  cellsHint: "اختر خلية لترى وصلاتها وما بداخلها",
  cell: (name) => `الخلية ${name}`,
  link: {
    between: (one, other) => `الوصلة بين ${one} و${other}:`,
    detour: (from, other) => `لا تصل إليها ${from}؛ وتصل إليها ${other}`,
    restore: (detour) => `${detour}. أصلح الوصلة: تنتظر التغييرات حتى تعود.`,
    lag: "التأخر",
    backlog: "المتراكم",
    cut: "مقطوعة"
  },
  parts: "العمليات والخوادم",
  process: "العملية",
  singleHint: "عملية واحدة هي الواجهة والمشغّل معًا: تجيب عن الطلبات وتستضيف كل الفاعلين.",
  fronts: "الواجهات",
  runners: "المشغّلات",
  runner: "المشغّل",
  shards: "الأجزاء",
  servers: "الخوادم",
  frontCount: counted("ar", { other: "الواجهات: #" }),
  runnerCount: counted("ar", { other: "المشغّلات: #" }),
  shardCount: counted("ar", { other: "الأجزاء: #" }),
  followers: counted("ar", { other: "المتابِعون: #" }),
  load: "الحمل",
  requests: (rate) => `${rate} طلب/ث`,
  commands: (rate) => `${rate} أمر/ث`,
  messages: (rate) => `${rate} رسالة/ث`,
  activeQueries: (count) => `الاستعلامات النشطة: ${count}`,
  connections: "الاتصالات",
  mapHint: "كل مربع جزء، وعليه علامة مشغّله.",
  shard: (number) => `الجزء ${number}`,
  noRunner: "بلا مشغّل",
  moved: (count) => `انتقل للتو: ${count}`,
  withoutRunner: (count) => `بلا مشغّل: ${count}`,
  actors: "الفاعلون",
  actorsHint: "عددهم في الذاكرة وما يفعلونه",
  actorJobs: {
    author: "واحد لكل حساب ينشر الآن. يحفظ المنشورات بالترتيب ويوصلها.",
    postOwner: "واحد لكل منشور يتغير. يرتّب الإعجابات والأصوات والتعديلات والحذف.",
    userTimeline: "واحد لكل قارئ حديث. يحتفظ بخطه الزمني وبمن يتابعهم ويخفيهم.",
    session: "واحد لكل شخص متصل. يرسل الأحداث المباشرة إلى واجهاته."
  },
  timelines: "الخطوط الزمنية في الذاكرة",
  partOf: (part, whole) => `${part} من ${whole}`,
  deliveries: "التسليم في الثانية",
  postgresReads: "قراءات تحتاج Postgres",
  pulled: {
    title: "الكتّاب بطريقة السحب",
    hint: "تُدمج منشوراتهم في الخط الزمني عند قراءته",
    none: "لا أحد. يُدفع كل منشور إلى المتابِعين.",
    unknown: "غير معروف ما دام Postgres لا يستجيب.",
    more: (count) => `و${count} غيرهم`
  },
  way: {
    title: "مسار منشور",
    hint: "بحسب المتابِعين والأجزاء الآن. ليس سجلًا لما حدث",
    field: "رابط منشور عام أو معرّفه",
    show: "عرض",
    newest: "أحدث منشور",
    notFound: "لا يوجد منشور عام كهذا.",
    unreachable: "خلية المنشور لا تستجيب.",
    postBy: (name) => `منشور ${name}`,
    author: "يحفظه الفاعل Author الخاص به",
    group: (name) => `تمرره المجموعة ${name} إلى أعضائها`,
    delivery: "يصل إلى المتابِعين",
    singleProcess: "العملية الوحيدة",
    owns: "تملك المنشور",
    has: "لديها المنشور",
    lacks: "ليس لديها",
    modes: {
      push: "دفع",
      pull: "سحب",
      both: "دفع وسحب"
    },
    reasons: {
      few_followers: (limit) => `يبدأ السحب حين يبلغ عدد المتابِعين ${limit}.`,
      many_followers: (limit) => `بلغ عدد المتابِعين الحد، وهو ${limit}.`,
      had_many_followers: (limit) => `كان المتابِعون أكثر، ويعود الدفع دون ${limit}.`,
      set_by_operator: "حدد ذلك مسؤول التشغيل.",
      changing: "يجري التبديل بين الدفع والسحب."
    }
  }
}

/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "الإحصاءات",
  chartsHint: "الأعضاء والتسجيلات والنشاط والاستمرار",
  utcDays: "تبدأ الأيام عند منتصف الليل بتوقيت UTC.",
  period: "الفترة",
  before: (n: string) => `الفترة السابقة: ${n}`,
  measures: {
    members: "الأعضاء",
    new_users: "التسجيلات",
    active_users: "الأشخاص النشطون",
    active_app_users: "الأشخاص النشطون في التطبيقات",
    statuses: "المنشورات",
    interactions: "الإعجابات وإعادات النشر والردود",
    opened_reports: "البلاغات"
  },
  retention: "الاستمرار",
  retentionHint: "نسبة من انضموا في شهر ما وكانوا نشطين في كل شهر بعده.",
  joined: "الانضمام",
  trends: "الرائج",
  trendsHint: "قبول ما يصبح رائجًا أو رفضه",
  needReview: "عرض الرائج المقبول فقط",
  kinds: {
    tags: "الوسوم",
    statuses: "المنشورات",
    links: "الروابط",
    publishers: "المواقع"
  },
  none: "لا يوجد شيء رائج الآن",
  approve: "قبول",
  reject: "رفض",
  approved: "مقبول",
  rejected: "مرفوض",
  waiting: "مخفي حتى يُقبل",
  unreviewed: "ظاهر ولم يُراجع"
}

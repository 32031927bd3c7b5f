/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "Statistik",
  chartsHint: "Mitglieder, Registrierungen, Aktivität und Bindung",
  utcDays: "Tage beginnen um Mitternacht UTC.",
  period: "Zeitraum",
  before: (n: string) => `Zeitraum davor: ${n}`,
  measures: {
    members: "Mitglieder",
    new_users: "Registrierungen",
    active_users: "Aktive Personen",
    active_app_users: "Aktive Personen in Apps",
    statuses: "Beiträge",
    interactions: "„Gefällt mir“, geteilte Beiträge und Antworten",
    opened_reports: "Meldungen"
  },
  retention: "Bindung",
  retentionHint: "Wie viele der in einem Monat Beigetretenen in den späteren Monaten aktiv waren.",
  joined: "Beitritt",
  trends: "Trends",
  trendsHint: "Freigeben oder ablehnen, was beliebt wird",
  needReview: "Nur freigegebene Trends zeigen",
  kinds: {
    tags: "Hashtags",
    statuses: "Beiträge",
    links: "Links",
    publishers: "Websites"
  },
  none: "Gerade gibt es keine Trends",
  approve: "Freigeben",
  reject: "Ablehnen",
  approved: "Freigegeben",
  rejected: "Abgelehnt",
  waiting: "Bis zur Freigabe verborgen",
  unreviewed: "Sichtbar, nicht geprüft"
}

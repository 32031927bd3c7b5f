/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "Estadísticas",
  chartsHint: "Miembros, registros, actividad y retención",
  utcDays: "Los días empiezan a medianoche UTC.",
  period: "Periodo",
  before: (n: string) => `Periodo anterior: ${n}`,
  measures: {
    members: "Miembros",
    new_users: "Registros",
    active_users: "Personas activas",
    active_app_users: "Personas activas en aplicaciones",
    statuses: "Publicaciones",
    interactions: "Me gusta, republicaciones y respuestas",
    opened_reports: "Denuncias"
  },
  retention: "Retención",
  retentionHint: "Cuántas de las personas que se unieron en un mes estuvieron activas en cada mes posterior.",
  joined: "Alta",
  trends: "Tendencias",
  trendsHint: "Aprueba o rechaza lo que se hace popular",
  needReview: "Mostrar solo tendencias aprobadas",
  kinds: {
    tags: "Hashtags",
    statuses: "Publicaciones",
    links: "Enlaces",
    publishers: "Sitios web"
  },
  none: "Ahora no hay tendencias",
  approve: "Aprobar",
  reject: "Rechazar",
  approved: "Aprobada",
  rejected: "Rechazada",
  waiting: "Oculta hasta que se apruebe",
  unreviewed: "Visible, sin revisar"
}

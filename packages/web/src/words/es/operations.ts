/** Texts of the page with live figures, for operators. */
export const operations = {
  title: "Estado del servidor",
  hint: "Del proceso que respondió, cada dos segundos. Prometheus tiene todas las métricas de todos los procesos.",
  since: (when: string) => `En marcha desde el ${when}`,
  away: (names: string) => `Sin respuesta de ${names}`,
  requests: "Peticiones por segundo",
  failed: "Errores por segundo",
  refused: "Rechazadas por límites, por segundo",
  answers: "99 % respondidas en",
  streams: "Conexiones en vivo",
  events: "Eventos en vivo por segundo",
  busy: "Ocupación",
  memory: "Memoria",
  heap: "De ella, objetos",
  published: "Publicaciones por segundo",
  deliveries: "Entregas por segundo",
  fanout: "99 % entregadas en",
  waiting: "Tareas en espera",
  oldest: "Espera de la tarea más antigua"
}

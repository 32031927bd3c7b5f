/** Texts of the page with live figures, for operators. */
export const operations = {
  title: "Serverstatus",
  hint: "Vom Prozess, der geantwortet hat, alle zwei Sekunden. Prometheus hat alle Metriken aller Prozesse.",
  since: (when: string) => `Läuft seit dem ${when}`,
  away: (names: string) => `Keine Antwort von ${names}`,
  requests: "Anfragen pro Sekunde",
  failed: "Fehler pro Sekunde",
  refused: "Durch Limits abgelehnt pro Sekunde",
  answers: "99 % beantwortet in",
  streams: "Offene Streams",
  events: "Live-Ereignisse pro Sekunde",
  busy: "Auslastung",
  memory: "Speicher",
  heap: "Davon Objekte",
  published: "Beiträge pro Sekunde",
  deliveries: "Zustellungen pro Sekunde",
  fanout: "99 % zugestellt in",
  waiting: "Wartende Aufgaben",
  oldest: "Älteste Aufgabe wartet"
}

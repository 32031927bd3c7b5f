/** Texts of the page about disk space. */
export const storage = {
  title: "Speicher",
  hint: "Freier Platz, wer ihn belegt, und ein Kontingent für Mitglieder",
  space: "Speicherplatz",
  free: (free: string, total: string): string => `${free} von ${total} frei`,
  reserve: (reserve: string): string =>
    `Uploads stoppen, wenn noch ${reserve} frei sind, damit Schreiben und Löschen weiter funktionieren.`,
  used: (media: string, database: string): string => `Uploads belegen ${media}, die Datenbank ${database}.`,
  unmeasured: (count: string): string => `Uploads, die noch gemessen werden: ${count}`,
  partial: "Ein Teil des Servers hat nicht geantwortet, deshalb fehlen seine Konten.",
  quota: "Kontingent",
  quotaHint: "Es gilt für neue Uploads. Nichts wird gelöscht.",
  megabytes: "Platz pro Konto in MB",
  megabytesHint: "0 bedeutet unbegrenzt.",
  largest: "Größte Konten",
  largestHint:
    "Der Platz eines gelöschten Kontos wird innerhalb einer Stunde frei, der eines Beitrags nach etwa einem Tag.",
  account: "Konto",
  size: "Größe",
  uploads: (count: string): string => `Uploads: ${count}`
}

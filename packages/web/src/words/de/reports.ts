/** Texts about the handling of reports, and keyword rules. */
export const reports = {
  newReport: (name: string) => `Neue Meldung zu ${name}`,
  signedUp: (who: string, count: number) => `${who} ${count === 1 ? "hat" : "haben"} sich registriert`,
  appealed: (name: string) => `${name} hat Einspruch gegen eine Entscheidung eingelegt`,
  warned: "Die Moderation hat dir zu deinem Konto geschrieben",
  decided: (name: string) => `Die Moderation hat über deine Meldung zu ${name} entschieden`,
  readByStaff:
    "Die Moderation des Servers liest deinen Kommentar und sieht deinen Namen. Die gemeldete Person sieht beides nicht.",
  readInGroup: "Auch die Moderatoren der Gruppe lesen ihn, ohne deinen Namen, außer die Meldung betrifft sie selbst.",
  willHear: "Du wirst benachrichtigt, sobald entschieden ist.",
  breaksRules: "Es verstößt gegen die Serverregeln",
  whichRules: "Welche Regeln?",
  rules: "Regeln",
  category: "Kategorie",
  change: "Kategorie ändern",
  flagged: "Von einer Stichwortregel gemeldet",
  assignedTo: (name: string) => `Zugewiesen an ${name}`,
  assign: "Mir zuweisen",
  unassign: "Zuweisung aufheben",
  onlyMine: "Mir zugewiesen",
  select: (name: string) => `Meldung zu ${name} auswählen`,
  selectAll: "Alle auswählen",
  resolveSelected: (count: number) => `Auswahl erledigen (${count})`,
  higherRole: "Diese Meldung betrifft jemanden mit einer höheren Rolle. Du kannst sie nicht bearbeiten.",
  notes: "Notizen",
  newNote: "Notiz für die Moderation",
  addNote: "Notiz hinzufügen",
  remove: "Entfernen",
  profile: "Profil zum Zeitpunkt der Meldung",
  deleted: "Inzwischen gelöscht",
  edited: "Inzwischen bearbeitet",
  earlier: "Frühere Fassungen",
  openPost: "Beitrag öffnen",
  keptFor: (days: number) =>
    `Nur die Moderation sieht diese Kopie. Tage bis zur Löschung, sobald die Meldung erledigt ist: ${days}.`,
  keptUntil: (day: string) => `Nur die Moderation sieht diese Kopie. Sie wird am ${day} gelöscht.`,
  notKept: "Es gibt keine Kopie. Du siehst den heutigen Stand.",
  keywordsAbout:
    "Neue und bearbeitete Beiträge werden auf diese Stichwörter geprüft. Direktnachrichten und private Gruppen werden nie gelesen.",
  keyword: "Stichwort oder Wortfolge",
  wholeWord: "Nur ganzes Wort",
  keywordAction: "Was mit einem solchen Beitrag geschieht",
  keywordActions: {
    flag: { title: "Melden", hint: "Der Beitrag erscheint und wird gemeldet. Die Person erfährt davon nichts." },
    hold: {
      title: "Zurückhalten",
      hint: "Der Beitrag erscheint erst nach der Freigabe. Eine Bearbeitung wird abgewiesen."
    },
    refuse: { title: "Abweisen", hint: "Der Beitrag wird nicht angenommen, und die Person sieht das Stichwort." }
  },
  addKeyword: "Stichwort hinzufügen",
  noKeywords: "Noch keine Stichwörter",
  held: {
    empty: "Keine Beiträge warten",
    keywords: "Zurückgehalten wegen:",
    parent: "Der beantwortete Beitrag",
    quoted: "Der zitierte Beitrag",
    approve: "Freigeben",
    approveHint: "Der Beitrag wird so veröffentlicht, wie du ihn siehst: jetzt oder zur geplanten Zeit.",
    reject: "Ablehnen",
    rejectHint: "Die Person erfährt, dass ihr Beitrag abgelehnt wurde. Deine Begründung sieht nur die Moderation."
  },
  evidenceDays: "Tage, die gemeldete Inhalte nach dem Erledigen aufbewahrt werden"
}

/** Texts for moderators. */
import { counted } from "../Grammar.ts"

export const moderation = {
  title: "Moderation",
  notAllowed: "Diese Seite ist nur für die Moderation",
  show: { open: "Meldungen", resolved: "Erledigt", people: "Personen", log: "Protokoll" },
  noOpen: "Keine offenen Meldungen",
  noOpenHint: "Wenn jemand gemeldet wird, siehst du es hier.",
  noResolved: "Noch keine erledigten Meldungen",
  reportAbout: (name: string) => `Meldung über ${name}`,
  deletedAccount: "Gelöschtes Konto",
  reportedBy: (name: string) => `Gemeldet von ${name}`,
  categories: { spam: "Spam", legal: "Rechtliches", other: "Anderes", violation: "Gegen die Regeln" },
  posts: counted("de", { one: "# Beitrag", other: "# Beiträge" }),
  reportedPosts: "Gemeldete Beiträge",
  noPosts: "Die Meldung nennt keine Beiträge, oder sie sind gelöscht.",
  open: "Offen",
  resolved: "Erledigt",
  resolve: "Erledigen",
  reopen: "Wieder öffnen",
  suspend: "Sperren",
  suspendHint: "Das Konto kann sich nicht anmelden, und alles davon ist verborgen. Du kannst das jederzeit aufheben.",
  unsuspend: "Sperre aufheben",
  unsuspendHint: "Alles von diesem Konto ist wieder sichtbar.",
  suspended: "Gesperrt",
  deletePost: "Beitrag löschen",
  deletePostHint:
    "Der Beitrag wird gelöscht, auch überall, wo er geteilt wurde. Das lässt sich nicht rückgängig machen.",
  reason: "Grund, für das Protokoll",
  openReports: counted("de", { one: "# offene Meldung", other: "# offene Meldungen" }),
  about: "Konto",
  email: "E-Mail",
  joined: "Dabei seit",
  suspendedSince: "Gesperrt seit",
  find: "Konto nach Benutzernamen suchen",
  onlySuspended: "Nur gesperrte",
  noPeople: "Niemand gefunden",
  person: "Konto ansehen",
  noLog: "Noch ist nichts passiert",
  terminal: "Jemand am Terminal",
  log: {
    suspend: (who: string) => `${who} sperrte`,
    unsuspend: (who: string) => `${who} entsperrte`,
    delete_post: (who: string) => `${who} löschte einen Beitrag von`,
    resolve: (who: string) => `${who} erledigte eine Meldung über`,
    reopen: (who: string) => `${who} öffnete wieder eine Meldung über`
  }
}
